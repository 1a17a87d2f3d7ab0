import { parseExcludedPaths } from '@steward/pve-format'
import { groupList, roleList, userList } from '../../access/model/read.ts'
import { permissionResource } from '../../access/permission.ts'
import { jobResource } from '../../backup-job/resource.ts'
import { haGroupResource } from '../../ha/groups.ts'
import { haResource } from '../../ha/resource.ts'
import { poolResource } from '../../lists/pool.ts'
import type { PveReader } from '../../pve-reader.ts'
import { replicationResource } from '../../replication/resource.ts'
import { readEntries, type Entry, type EntryChange, type PveList } from '../../resource/entries.ts'
import { entryStep } from '../../resource/entry-step.ts'
import { say, type RunMessageKey } from '../../say.ts'
import type { Step } from '../../step.ts'
import { nullIfRefused, type Context } from '../context.ts'

const mappingList = (kind: 'pci' | 'usb' | 'dir'): PveList => ({
  path: `/cluster/mapping/${kind}`,
  entryPath: `/cluster/mapping/${kind}/{id}`,
  idKey: 'id',
  computed: ['type', 'checks', 'error', 'errors'],
  // Like a job's excluded paths, `map` is an array.
  adaptCall: (values) => ({
    values: { ...values, map: parseExcludedPaths(values['map'] ?? '').join('\n') },
    lists: ['map'],
  }),
})

const lists = {
  pci: mappingList('pci'),
  usb: mappingList('usb'),
  dir: mappingList('dir'),
  role: roleList,
  group: { ...groupList, computed: ['users'] },
  user: userList,
  pool: poolResource,
  permission: permissionResource,
  job: jobResource,
  replication: replicationResource,
  ha: haResource,
  'ha-group': haGroupResource,
} satisfies Record<string, PveList>

export type ListName = keyof typeof lists
export type ListChange = EntryChange & { list: ListName }

/** A list that a release of PVE lacks is empty. The plan names what was not saved. */
export const readList = async (pve: Pick<PveReader, 'get'>, list: ListName): Promise<Entry[]> =>
  ((await readEntries(lists[list], pve).catch(nullIfRefused)) ?? []).toSorted((a, b) => a.id.localeCompare(b.id))

/** Entries that the new installation has are left as they are. */
export async function readMissing({ former, pve }: Context, list: ListName): Promise<Entry[]> {
  const saved = await readList(former, list)
  const present = saved.length > 0 ? await readList(pve, list) : []
  return saved.filter(({ id }) => !present.some((entry) => entry.id === id))
}

export const additions = (list: ListName, entries: readonly Entry[]): ListChange[] =>
  entries.map(({ id, settings }) => ({ list, id, from: null, to: settings }))

export const edited = (list: ListName, { id, settings }: Entry, edits: Record<string, string>): ListChange => ({
  list,
  id,
  from: settings,
  to: { ...settings, ...edits },
})

export const listStep = ({ list, ...change }: ListChange, title: RunMessageKey): Step =>
  entryStep(lists[list], change, { id: `${list}-${change.id}`, title: say(title, { id: change.id }) })
