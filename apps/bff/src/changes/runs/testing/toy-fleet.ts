import { uncheckedRequest } from '@steward/contracts'
import { defineRunbook, outputOrValue, output, pveAct, text, type PveReader, type Runbook } from '@steward/runbooks'
import * as z from 'zod'

const says = (key: string) => ({ key: `toy.${key}` })
const nothing = {
  impact: () => ({ downtime: 'none', data: 'none', says: null }) as const,
  permissions: [],
  checks: () => [],
}
const Vmid = z.number()

const isThere = async (pve: PveReader, vmid: number) =>
  (await pve.guest.find(vmid))?.lock === null ? null : says('not-there')
const clone = (node: string, source: Parameters<typeof text>[1], newid: Parameters<typeof text>[1]) =>
  pveAct('POST /nodes/{node}/{kind}/{vmid}/clone', {
    path: { node, kind: 'qemu', vmid: source ?? 0 },
    parameters: { newid: text`${newid ?? 0}`, full: true },
    task: { types: ['qmclone'], id: text`${source ?? 0}` },
  })
const nodeOf = async (pve: PveReader, vmid: number) => ({ node: (await pve.guest.find(vmid))?.node ?? '' })

/** Copies a VM to any free VMID. */
const toyFirst = defineRunbook<{ vmid: number }, { node: string }>({
  ...nothing,
  id: 'toy-first',
  input: z.object({ vmid: Vmid }),
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  read: ({ vmid }, pve) => nodeOf(pve, vmid),
  title: () => says('first'),
  steps({ vmid }, { node }, known) {
    const made = output('allocate', 'vmid')
    return [
      {
        id: 'allocate',
        title: says('allocate'),
        act: null,
        verify: async () => null,
        outputs: { vmid: (pve) => pve.cluster.freeVmid() },
        undo: 'nothing-to-undo',
      },
      {
        id: 'copy',
        title: says('copy'),
        act: clone(node, vmid, made),
        verify: (pve) => isThere(pve, known(made)),
        undo: { notPossible: says('stays') },
      },
    ]
  },
})

const CloneInput = z.object({ source: outputOrValue('vmid', Vmid), vmid: Vmid })
/** Copies the VM that another child run has created. */
const toyClone = defineRunbook<z.infer<typeof CloneInput>, { node: string }>({
  ...nothing,
  id: 'toy-clone',
  input: CloneInput,
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  read: ({ source }, pve) => nodeOf(pve, Number(source)),
  title: ({ vmid }) => ({ key: 'toy.clone', params: { vmid } }),
  steps: ({ source, vmid }, { node }) => [
    {
      id: 'clone',
      title: says('clone'),
      act: clone(node, source, vmid),
      guard: async (pve) => ((await pve.guest.find(vmid)) === null ? null : says('taken')),
      verify: (pve) => isThere(pve, vmid),
      undo: { notPossible: says('stays') },
    },
  ],
})

type Fleet = { vmid: number; node: string; vmids: number[] }
/** Makes one copy, and then copies of it, one at a time because they read the same disks. */
const toyFleet = defineRunbook<Fleet, null>({
  ...nothing,
  id: 'toy-fleet',
  input: z.object({ vmid: Vmid, node: z.string(), vmids: z.array(Vmid) }),
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  locks: ({ vmids }) => vmids.map((vmid) => ({ kind: 'guest', id: String(vmid) })),
  read: async () => null,
  title: () => says('fleet'),
  steps: () => [],
  batch: ({ vmid, vmids, node }) => ({
    atOnce: 1,
    runs: [
      { id: 'first', ...uncheckedRequest({ runbook: 'toy-first', input: { vmid } }) },
      ...vmids.map((candidate) => ({
        id: String(candidate),
        ...uncheckedRequest({ runbook: 'toy-clone', input: { source: output('first', 'vmid'), vmid: candidate } }),
        after: ['first'],
        forecast: { node },
        lanes: ['source'],
      })),
    ],
  }),
})

export const toyBooks: readonly Runbook[] = [toyFirst, toyClone, toyFleet]
