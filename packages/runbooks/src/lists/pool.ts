import type { TranslatableMessage } from '@steward/contracts'
import { text } from '../form/fields.ts'
import {
  block,
  comment,
  defineResource,
  editAction,
  listChecks,
  listNames,
  rowAction,
  say,
  warn,
  type PveReader,
} from '../resource/index.ts'
import { testPool } from '../shared/guest/test-copy.ts'

const parentOf = (id: string) => id.split('/').slice(0, -1).join('/')

async function readContents(poolid: string, pve: Pick<PveReader, 'get'>) {
  const ids = (await pve.get('/pools')).map((pool) => pool.poolid)
  // PVE answers with an error for a pool that does not exist.
  const members = ids.includes(poolid) ? ((await pve.get('/pools', { poolid }))[0]?.members ?? []) : []
  return {
    guests: members.flatMap(({ vmid, name }) => (vmid === undefined ? [] : { vmid, name })),
    storages: members.flatMap(({ storage }) => storage ?? []),
    pools: ids.filter((id) => parentOf(id) === poolid),
  }
}

export const poolResource = defineResource({
  kind: 'pool',
  source: 'pve-manager: PVE/API2/Pool.pm',
  noun: 'pool',
  path: '/pools',
  // `/pools/{poolid}` cannot name a nested pool.
  entryPath: '/pools',
  idKey: 'poolid',
  clearsWithEmpty: true,
  privilege: { privilege: 'Pool.Allocate', on: '/pool/{id}' },
  // Otherwise PVE does not list the pool, and nothing can be verified.
  permissions: ({ id }) => [{ path: `/pool/${id}`, privilege: 'Pool.Audit' }],
  noEffects: 'changes only comments and empty pools',
  form: {
    titles: { create: 'pool.add', edit: 'pool.edit' },
    id: text({ label: 'pool.name', max: 100, pattern: /^[\w.-]+(\/[\w.-]+){0,2}$/, rule: say('pool.name-rule') }),
    // PVE drops the comment "0", which is false in Perl.
    fields: { comment: comment({ pattern: /^(?!0$)\P{Cc}+$/u, rule: say('pool.comment-rule') }).optional() },
  },
  async read(id, pve) {
    const [pools, acl] = await Promise.all([pve.get('/pools'), pve.get('/access/acl')])
    const parent = parentOf(id)
    const isParentListed = parent === '' || pools.some(({ poolid }) => poolid === parent)
    return {
      lacksParent: !isParentListed && pve.may(`/pool/${parent}`, 'Pool.Audit'),
      schedules: (await pve.access.dependents()).filter(({ pool }) => pool === id),
      seesJobs: pve.may('/', 'Sys.Audit'),
      holders: [...new Set(acl.flatMap(({ path, ugid }) => (path === `/pool/${id}` ? ugid : [])))].toSorted(),
    }
  },
  checks({ id, from, to }, { lacksParent, seesJobs, holders, schedules }) {
    const parent = parentOf(id)
    // Pools from older versions of PVE may have such a name, so the field has to accept it.
    const isOldName = !/(^|\/)[a-z][^/]*$/i.test(id)
    // PVE only deletes those of a top-level pool (pve-access-control: src/PVE/AccessControl.pm, delete_pool_acl).
    const permissions = say(parent ? 'pool.keeps-access' : 'pool.loses-access', { names: listNames(holders) })
    return listChecks(
      !from && to && isOldName && block('name', say('pool.first-letter')),
      !from && to && lacksParent && block('parent', say('pool.no-parent', { parent })),
      // Runs of earlier releases have not read the schedules.
      !to && schedules?.map((schedule) => block(`schedule-${schedule.id}`, say('pool.in-schedule', schedule.params))),
      !to && id === testPool && warn('own', say('pool.for-tests')),
      !to && holders.length > 0 && warn('access', permissions),
      !to && !seesJobs && { ...warn('jobs', say('pool.jobs-unchecked')), unchecked: true },
    )
  },
  async usedBy(id, pve) {
    const { guests, storages, pools } = await readContents(id, pve)
    // PVE would remove the pool of a backup job, which then fails.
    const jobs = pve.may('/', 'Sys.Audit') ? await pve.get('/cluster/backup') : []
    const names = guests.map(({ vmid, name }) => (name ? `${name} (${vmid})` : String(vmid)))
    return [...names, ...storages, ...pools, ...jobs.flatMap((job) => (job.pool === id ? job.id : []))]
  },
  list: {
    page: 'cluster/pools',
    audit: { path: '/pool', privilege: 'Pool.Audit' },
    purpose: 'pool.purpose',
    columns: ['column.members'],
    async describe({ id, settings }, pve) {
      const { guests, storages, pools } = await readContents(id, pve)
      const meaning: TranslatableMessage[] = [
        say(guests.length > 0 ? 'pool.guests' : 'pool.no-guests', { count: guests.length }),
      ]
      if (storages.length > 0) meaning.push(say('pool.storages', { names: listNames(storages) }))
      if (pools.length > 0) meaning.push(say('pool.nested', { names: listNames(pools) }))
      const vmids = guests.map(({ vmid }) => vmid)
      return {
        isOwn: id === testPool,
        meaning,
        guests: vmids,
        settings: { ...settings, vms: vmids.join(), storage: storages.join() },
        actions: [
          editAction('pool-edit', { poolid: id }),
          editAction('pool-members', { poolid: id }, 'access.members-form'),
          editAction('permission-create', { path: `/pool/${id}` }, 'access.permission-add'),
          rowAction('resource.verb-remove', 'pool-remove', { poolid: id }),
        ],
      }
    },
  },
  examples: {
    scenario: 'healthy',
    inputs: {
      'pool-create': { poolid: 'workshop', comment: 'Experiments' },
      'pool-edit': { poolid: 'workshop', comment: null },
      'pool-remove': { poolid: 'workshop' },
    },
  },
})
