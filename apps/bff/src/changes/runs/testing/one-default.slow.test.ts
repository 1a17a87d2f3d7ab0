import { expect, test } from 'vitest'
import { propertiesOf } from '@steward/contracts'
import { fillForm, formOf, makePlan, readPresets, serializePlanIdentity, type PveReader } from '@steward/runbooks'
import { fieldsOf, needsConfig, parseForm } from '@steward/runbooks/forms'
import { cases } from './harness-cases.ts'
import { findTestedRunbook, openCase, openRig, type HarnessCase } from './harness-rig.ts'
import { useHarnessSimulator } from './harness-simulator.ts'

const simulator = useHarnessSimulator()

/** Fields whose preset is not simply the default of their schema. */
function openFields({ runbook, input }: HarnessCase) {
  const book = findTestedRunbook(runbook)
  const form = book && formOf(book)
  return (form ? fieldsOf(form) : []).filter(
    ({ name, kind, optional, standard, suggest, initial, current, ifOmitted }) =>
      optional &&
      !(name in propertiesOf(input)) &&
      // A form generates a password, which a script would never learn.
      kind !== 'secret' &&
      ifOmitted !== 'not-for-tokens' &&
      (suggest ?? initial ?? (standard === null && !current && (kind === 'switch' || kind === 'choice'))),
  )
}

const configOf = async (vmid: number, pve: PveReader) => {
  const guest = await pve.guest.find(vmid)
  return guest && (await pve.guest.config(guest)).values
}

test.each(
  cases
    .filter((testCase) => openFields(testCase).length > 0)
    .map((testCase) => [`${testCase.runbook} ${JSON.stringify(testCase.input)}`, testCase] as const),
)('%s does the same as its form', async (_, testCase) => {
  const rig = await openRig(simulator(), testCase)
  const { book, input, pve } = await openCase(rig, testCase)
  const form = formOf(book)!
  const open = openFields(testCase).map(({ name }) => name)
  const sent = Object.fromEntries(Object.entries(propertiesOf(input)).filter(([name]) => !open.includes(name)))
  const { guests, nodes, storages } = rig.own.clusterView().poller.clusterState()
  const cluster = { guests: [...guests.values()], nodes: [...nodes.values()], storages: [...storages.values()] }
  const guest = guests.get(String(sent['vmid'])) ?? null
  const config = guest && needsConfig(form) ? await configOf(guest.vmid, pve) : null
  const filled = parseForm(form, fillForm(form, sent, { ...cluster, guest, config, inside: null }, 0)).input
  const ofForm = Object.fromEntries(Object.entries(filled).filter(([name]) => open.includes(name)))
  const callsWith = async (defaults: object) => {
    const { steps } = await makePlan(book, book.input.parse({ ...defaults, ...sent }), pve)
    return steps.map(({ act }) => serializePlanIdentity([act]))
  }
  const calls = await callsWith(await readPresets(book, sent, cluster, pve))
  expect(calls).not.toEqual([])
  expect(calls).toEqual(await callsWith(ofForm))
})
