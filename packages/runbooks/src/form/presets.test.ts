import { expect, test } from 'vitest'
import { propertiesOf } from '@steward/contracts'
import { runbooks } from '../registry.ts'
import { backup, stopped } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { plannedCalls } from '../testing/tables.ts'
import type { FormContext } from './field-types.ts'
import { fieldsOf, formOf, parseForm, toTyped } from './form.ts'
import { fillForm, presetsOf, takesPreset } from './presets.ts'

const forms = runbooks.flatMap((book) => formOf(book) ?? [])
const nothing = { guests: [], nodes: [], storages: [], guest: null, inside: null }
const guestOf = (kind: string) => ({ kind, vmid: 101, name: 'web', node: 'alder', state: 'running', pool: 'family' })
const situations = [
  [{ ...nothing, config: null }, {}],
  [
    { ...nothing, guest: guestOf('qemu'), config: { ostype: 'win11', scsi0: 'fast:vm-101-disk-0,backup=0,size=2G' } },
    { disk: 'scsi0', iso: 'nas:iso/Win11.iso' },
  ],
  [
    { ...nothing, guest: guestOf('lxc'), config: { net0: 'name=eth0,bridge=vmbr0,tag=30,ip=10.0.0.2/24,gw=10.0.0.1' } },
    { nic: 'net0' },
  ],
] as unknown as [Omit<FormContext, 'typed'>, Record<string, string>][]

// `testing/one-default.slow.test.ts` in the server compares the plans, also for the fields that only a plan fills in.
test.each(forms.map((form) => [form.runbook, form] as const))('%s has one default for each field', (_, form) => {
  const fields = fieldsOf(form).filter(
    (field) =>
      field.optional && (takesPreset(field) || (field.standard !== null && !field.ifOmitted && field.kind !== 'keys')),
  )
  for (const [known, sent] of situations) {
    const { input, problems } = parseForm(form, fillForm(form, sent, known, 0))
    const presets = propertiesOf(presetsOf(form, sent, known, 0))
    const valuesIn = (values: Record<string, unknown>) =>
      fields.flatMap(({ name, standard }) =>
        name in sent || name in problems ? [] : [[name, toTyped(values[name]) ?? standard]],
      )
    expect(valuesIn(presets)).toEqual(valuesIn(input))
  }
})

const job = { storage: 'nas', time: '02:30' }
const move = { vmid: 101, disk: 'scsi0', storage: 'nas' }

test.each<[Parameters<typeof plannedCalls>[0], Record<string, unknown>, object, Situation]>([
  ['backup-job-create', job, { retention: 'storage' }, { nas: { kind: 'pbs' }, files: [backup(19)] }],
  ['backup-job-create', job, { retention: 'own' }, {}],
  ['guest-disk-move', move, { keepSource: true }, { fast: { kind: 'zfspool' }, guest: stopped }],
  ['guest-disk-move', move, { keepSource: false }, { fast: { kind: 'lvmthin' }, guest: stopped }],
])('the plan of %s with %j chooses %j', async (id, input, chosen, situation) => {
  expect(await plannedCalls(id, { ...situation, input })).toEqual(
    await plannedCalls(id, { ...situation, input: { ...input, ...chosen } }),
  )
})
