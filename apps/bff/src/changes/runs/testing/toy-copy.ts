import { defineRunbook, output, pveAct, secret, text, type PveReader, type CallTarget } from '@steward/runbooks'
import * as z from 'zod'

const says = (key: string) => ({ key: `toy.${key}` })
const Place = z.union([
  z.object({ cluster: z.string() }),
  z.object({
    stranger: z.object({
      address: z.string(),
      port: z.number(),
      fingerprint: z.string(),
      user: z.string(),
      password: secret(),
    }),
  }),
])
const Input = z.object({ vmid: z.number(), password: secret({ min: 5 }), there: Place, note: z.number() })
type Readings = { node: string; nodeThere: string; notesThere: string | null }

/**
 * A small sample wizard with all features of real ones: it copies a VM to a free VMID, sets a password there, and
 * writes that VMID into the notes of a VM in another cluster.
 */
export const toyCopy = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'toy-copy',
  input: Input,
  subject: ({ vmid }) => ({ kind: 'guest', id: String(vmid) }),
  locks: ({ there, note }) => [
    { kind: 'guest', id: String(note), ...('cluster' in there && { cluster: there.cluster }) },
  ],
  async read({ vmid, there, note }, pve) {
    const far = await pve.at(there)
    const [here, other] = [await pve.guest.find(vmid), await far.guest.find(note)]
    if (!here || !other) throw new Error('the toy needs both of its VMs')
    const { values } = await far.guest.config(other)
    return { node: here.node, nodeThere: other.node, notesThere: values['description'] ?? null }
  },
  title: () => says('title'),
  checks: () => [],
  steps({ vmid, password, there, note }, { node, nodeThere, notesThere }, known) {
    const made = output('allocate', 'vmid')
    const copy = { kind: 'qemu', node } as const
    const at: CallTarget = there
    const notes = async (pve: PveReader) =>
      (await (await pve.at(at)).guest.config({ kind: 'qemu', node: nodeThere, vmid: note })).values[
        'description'
      ]?.trim() ?? null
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
        act: pveAct('POST /nodes/{node}/{kind}/{vmid}/clone', {
          path: { node, kind: 'qemu', vmid },
          parameters: { newid: text`${made}`, full: true },
          shell: ['qm', 'clone', String(vmid), text`${made}`, '--full', '1'],
          task: { types: ['qmclone'], id: String(vmid) },
        }),
        effects: [{ kind: 'takes-space', node, storage: 'local-lvm', use: 'copy', bytes: null }],
        isAlreadyDone: async (pve) => (await pve.guest.find(known(made)))?.lock === null,
        verify: async (pve) => ((await pve.guest.find(known(made)))?.lock === null ? null : says('no-copy')),
        undo: {
          says: says('destroy'),
          effects: () => [{ kind: 'deletes-disks', guest: null, by: 'undo' }],
          act: () =>
            pveAct('DELETE /nodes/{node}/{kind}/{vmid}', {
              path: { node, kind: 'qemu', vmid: made },
              task: { types: ['qmdestroy'], id: text`${made}` },
            }),
          verify: async (pve) => ((await pve.guest.find(known(made))) === null ? null : says('still-there')),
        },
      },
      {
        id: 'password',
        title: says('password'),
        act: pveAct('POST /nodes/{node}/qemu/{vmid}/config', {
          path: { node, vmid: made },
          parameters: { cipassword: text`${password}` },
          shell: ['qm', 'set', text`${made}`, '--cipassword', text`${password}`],
          task: { types: ['qmconfig'], id: text`${made}` },
        }),
        verify: async (pve) =>
          'cipassword' in (await pve.guest.config({ ...copy, vmid: known(made) })).values ? null : says('no-password'),
        undo: 'nothing-to-undo',
      },
      {
        id: 'note',
        title: says('note'),
        act: pveAct('POST /nodes/{node}/qemu/{vmid}/config', {
          path: { node: nodeThere, vmid: note },
          at,
          parameters: { description: text`copied to ${made}` },
          task: { types: ['qmconfig'], id: String(note) },
        }),
        verify: async (pve) => ((await notes(pve)) === `copied to ${known(made)}` ? null : says('no-note')),
        undo: {
          says: says('old-note'),
          act: () =>
            pveAct('POST /nodes/{node}/qemu/{vmid}/config', {
              path: { node: nodeThere, vmid: note },
              at,
              parameters: notesThere === null ? { delete: 'description' } : { description: notesThere },
              task: { types: ['qmconfig'], id: String(note) },
            }),
          verify: async (pve) => ((await notes(pve)) === (notesThere?.trim() ?? null) ? null : says('other-note')),
        },
      },
    ]
  },
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
  permissions: [
    ({ vmid, there, note }) => [
      { path: `/vms/${vmid}`, privilege: 'VM.Clone' },
      ...('cluster' in there ? [{ path: `/vms/${note}`, privilege: 'VM.Config.Options', cluster: there.cluster }] : []),
    ],
  ],
})
