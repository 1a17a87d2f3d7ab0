import { alwaysPresentSetting, type RunCheck, type TranslatableMessage } from '@steward/contracts'
import { canRevert, inOneSpelling, parseExcludedPaths, type StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct, type PveAct } from '../acts.ts'
import { block, defineRunbook, listChecks, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { uncheckedJobChecks } from '../storage/config/users.ts'
import { settingsLists, type SettingsList } from './lists.ts'
import { shorterRetention } from '../shared/retention.ts'
import { changedAgainChecks, revertInputShape, unrevertableChecks, applySettingLines } from '../shared/revert-input.ts'
import {
  findExcludedStorageUsers,
  storageUserKinds,
  type ExcludedStorageUsers,
} from '../storage/config/excluded-users.ts'

const Input = z.object({
  kind: z.enum(['storage', 'ha', 'job']),
  id: z.string().regex(/^[A-Za-z0-9][\w.:-]{0,100}$/),
  ...revertInputShape(/^[a-z][\w-]{0,40}$/),
})
type Input = z.infer<typeof Input>
/** The settings of an object; null: it does not exist. */
type State = StoredSettings | null
type Readings = {
  now: State
  quorate: boolean | null
  /** The guest of an HA resource: null if it is gone. */
  guest?: { haState: string | null } | null
  /** The storage that a job would use, if it accepts no backups. */
  unusable?: string
  /** The former retention, if it would delete backups that are kept now. */
  shorter?: string
  /** The HA rules that name a resource which is to be removed. */
  rules?: readonly string[]
  excluded?: ExcludedStorageUsers
  /** The id under which a removed job is added, if PVE no longer accepts its former one. */
  newId?: string
  /** Settings for root@pam only, with a value that the job never had. */
  unrecorded?: readonly string[]
  /** The former HA group, if PVE no longer has it. */
  goneGroup?: string
}

/** Gives a storage, an HA resource or a backup job its former settings. The last two are also added or removed again. */
export const settingsRevert = defineRunbook<Input, Readings>({
  id: 'settings-put-back',
  input: Input,
  subject: ({ kind, id }) => (kind === 'storage' ? { kind, id } : { kind: 'cluster', id: `${kind} ${id}` }),
  async read(input, pve) {
    const { kind, id } = input
    const found = await pve.cluster.kept(kind, id)
    const newId = kind === 'job' && found === null && wasRemoved(input) ? newJobId(id) : undefined
    const readings = {
      now: newId === undefined ? found : await pve.cluster.kept(kind, newId),
      quorate: await pve.cluster.quorate(),
      ...(newId !== undefined && { newId }),
    }
    const former = formerOf(input, readings.now)
    if (kind === 'ha') {
      const guest = await pve.guest.find(Number(id.split(':')[1]))
      const rules = former === null ? await pve.cluster.haRulesOf(id) : []
      const group = former?.['group']
      const isGone =
        group !== undefined && group !== readings.now?.['group'] && !(await pve.cluster.haGroups()).includes(group)
      return { ...readings, guest: guest && { haState: guest.ha.state }, rules, ...(isGone && { goneGroup: group }) }
    }
    const storage = kind === 'job' ? former?.['storage'] : undefined
    const isUsable = storage === undefined || (await pve.storage.content(storage))?.includes('backup')
    const shorter = await shorterRetention(kind, { now: readings.now, former }, pve)
    const excluded =
      kind === 'storage' && found && former && (await findExcludedStorageUsers(id, { now: found, former }, pve))
    const unrecorded = kind === 'job' ? await findUnrecorded(input, pve) : []
    return {
      ...readings,
      ...(unrecorded.length > 0 && { unrecorded }),
      ...(!isUsable && { unusable: storage }),
      ...(shorter !== undefined && { shorter }),
      ...(excluded && Object.values(excluded).some((users) => users.length > 0) && { excluded }),
    }
  },
  title: (input) =>
    say(
      wasAdded(input) && input.kind !== 'storage' ? `put-back.remove-${input.kind}` : `put-back.title-${input.kind}`,
      { id: input.id },
    ),
  checks: checksOf,
  steps(input, { now, rules = [], newId = input.id }) {
    const to = formerOf(input, now)
    const losesId = input.kind === 'job' && to === null && newJobId(input.id) !== undefined
    return [
      {
        ...step({ ...input, id: newId }, { from: now, to }),
        ...(rules.length > 0 && { undo: { notPossible: say('put-back.undo-rules') } }),
        ...(losesId && { undo: { notPossible: say('put-back.undo-id') } }),
      },
    ]
  },
  impact: (input, { now, shorter, excluded }) => ({
    downtime:
      (input.kind === 'ha' && stateOf(now) !== stateOf(formerOf(input, now))) || excluded?.guests.length
        ? 'maybe'
        : 'none',
    data: shorter === undefined ? 'none' : 'old-backups',
    says: input.kind === 'ha' ? haCosts(formerOf(input, now)) : null,
  }),
  permissions: [
    (input, { now }) =>
      settingsLists[input.kind].needs([now, formerOf(input, now)].filter((settings) => settings !== null)),
  ],
})

/**
 * PVE generates ids that it does not accept for a new job, which must begin with a letter and have no colon
 * (pve-manager: PVE/API2/Backup.pm). undefined: this one is accepted.
 */
const newJobId = (id: string): string | undefined =>
  /^[a-z][\w-]+$/i.test(id) ? undefined : `backup-${id.replaceAll(/[^\w-]/g, '-')}`.slice(0, 50)

/** pve-manager: PVE/API2/Backup.pm, assert_param_permission_common */
const isForRoot = (key: string) => ['script', 'tmpdir', 'dumpdir'].includes(key)

/** A script runs as root on every node, so a link to a plan must not be able to name any other than a former one. */
async function findUnrecorded({ id, lines }: Input, pve: PveReader): Promise<string[]> {
  const wanted = Object.entries(lines).filter(([key, line]) => isForRoot(key) && line !== null)
  const changes = wanted.length === 0 ? [] : await pve.cluster.changesOf('job', id)
  return wanted.flatMap(([key, line]) =>
    changes.some((change) => change.key === key && change.from === line) ? [] : [key],
  )
}

/** With other values, a storage shows other volumes. */
const isLocation = (key: string) =>
  /^(content-dirs|data-pool|fs-name|monhost|namespace|pool|port|server|subdir)$/.test(key)

/** PVE only accepts these settings of a job in a call that also has its storage. */
const needsStorage = (key: string) => key === 'notes-template' || key === 'protected'

const stateOf = (settings: State) => (settings === null ? '' : (settings['state'] ?? settingsLists.ha.defaults.state))

function haCosts(former: State): TranslatableMessage | null {
  const state = stateOf(former)
  if (former === null) return null
  return state === 'stopped' || state === 'disabled' ? say('put-back.ha-stops') : say('put-back.ha-costs', { state })
}

const listOf = ({ kind }: Input): SettingsList => settingsLists[kind]
const wasAdded = ({ kind, lines }: Input) => lines[alwaysPresentSetting[kind]] === null
const wasRemoved = ({ kind, lines }: Input) => typeof lines[alwaysPresentSetting[kind]] === 'string'

const isPossible = (input: Input, now: State, key: string) =>
  canRevert(input.kind, { key, line: input.lines[key] ?? null }, now ?? {}) &&
  !(needsStorage(key) && input.lines[key] !== null && !applySettingLines(now ?? {}, input.lines)['storage'])

/** The object as it will be, with the settings that can be reverted. */
function formerOf(input: Input, now: State): State {
  if (wasAdded(input)) return listOf(input).add ? null : now
  const lines = Object.entries(input.lines).filter(([key]) => isPossible(input, now, key))
  return applySettingLines(now ?? {}, Object.fromEntries(lines))
}

const valueIn = ({ defaults }: SettingsList, settings: State, key: string) =>
  inOneSpelling(key, settings?.[key] ?? defaults[key] ?? '')

/** The keys that a call would change. */
const differing = (list: SettingsList, from: State, to: State): string[] =>
  [...list.keys].filter((key) => valueIn(list, from, key) !== valueIn(list, to, key))

const isSame = (list: SettingsList, from: State, to: State): boolean =>
  (from === null) === (to === null) && differing(list, from, to).length === 0

function checksOf(input: Input, readings: Readings): RunCheck[] {
  const { id, lines } = input
  const { now, guest, unusable, shorter, rules = [], excluded, newId, unrecorded, goneGroup } = readings
  const list = listOf(input)
  if (now === null && !wasAdded(input) && !(wasRemoved(input) && list.add))
    return [block('gone', say(list.add ? 'put-back.gone' : 'put-back.storage-gone', { id }))]
  const former = formerOf(input, now)
  const left = Object.keys(lines).filter(
    (key) => former !== null && key !== 'type' && !isPossible(input, now, key) && (now?.[key] ?? null) !== lines[key],
  )
  const changed = former === null ? [] : differing(list, now, former)
  const forRoot = input.kind === 'job' ? changed.filter(isForRoot) : []
  const moved = input.kind === 'storage' ? changed.filter(isLocation) : []
  return listChecks(
    quorateCheck(readings),
    now !== null && changedAgainChecks(input, now),
    unrevertableChecks(left, !isSame(list, now, former)),
    guest === null && former !== null && block('guest', say('check.guest-missing')),
    // PVE only accepts "disabled" for a resource in the error state (pve-ha-manager: src/PVE/API2/HA/Resources.pm,
    // check_service_state).
    guest?.haState === 'error' && former !== null && block('ha', say('check.ha-error')),
    unrecorded && block('unrecorded', say('put-back.unrecorded', { keys: unrecorded.join(', ') })),
    forRoot.length > 0 && warn('root', say('put-back.root', { keys: forRoot.join(', ') })),
    moved.length > 0 && warn('location', say('put-back.location', { id, keys: moved.join(', ') })),
    goneGroup !== undefined && block('group', say('put-back.group-gone', { group: goneGroup })),
    shorter !== undefined && warn('retention', say('put-back.keeps-less', { rules: shorter })),
    // pve-ha-manager: src/PVE/HA/Config.pm, delete_service_from_config
    rules.length > 0 && warn('rules', say('put-back.leaves-rules', { id, rules: rules.join(', ') })),
    newId !== undefined && warn('id', say('put-back.new-id', { id, newId })),
    uncheckedJobChecks(excluded?.uncheckedJobs),
    storageUserKinds.flatMap((users) =>
      excluded?.[users]?.length
        ? [warn(users, say(`put-back.${users}-excluded`, { id, names: excluded[users].join(', ') }))]
        : [],
    ),
    unusable !== undefined && block('storage', say('backup.no-content', { storage: unusable })),
  )
}

type Change = { from: State; to: State }

function write(input: Input, { from, to }: Change): PveAct {
  const { id } = input
  const list = listOf(input)
  if (to === null) return pveshAct(`DELETE ${list.entry}`, { id, sid: id, storage: id }, { node: null })
  const keys = from === null ? Object.keys(to).filter((key) => list.keys.has(key)) : differing(list, from, to)
  // PVE refuses to delete some settings that have a default, such as whether a job is enabled.
  const lineOf = (key: string) => to[key] ?? (key === 'enabled' ? list.defaults[key] : undefined)
  const valueOf = (key: string) =>
    key === 'exclude-path' ? parseExcludedPaths(to[key] ?? '').join('\n') || undefined : lineOf(key)
  const asRoot = input.kind === 'job' && keys.some(isForRoot)
  const set = Object.fromEntries(keys.flatMap((key) => (valueOf(key) === undefined ? [] : [[key, valueOf(key) ?? '']])))
  const gone = keys.filter((key) => !(key in set))
  if (Object.keys(set).some(needsStorage) && to['storage']) set['storage'] = to['storage']
  const lists = set['exclude-path']?.includes('\n') ? { lists: ['exclude-path'] } : {}
  if (from === null && list.add)
    return pveshAct(
      `POST ${list.add.path}`,
      {},
      {
        node: null,
        asRoot,
        ...lists,
        parameters: { [list.add.idKey]: id, ...set },
      },
    )
  return pveshAct(
    `PUT ${list.entry}`,
    { id, sid: id, storage: id },
    {
      node: null,
      asRoot,
      ...lists,
      parameters: { ...set, ...(gone.length > 0 && { delete: gone.join(',') }) },
    },
  )
}

function step(input: Input, { from, to }: Change): Step {
  const { kind, id } = input
  const list = listOf(input)
  const now = (pve: PveReader) => pve.cluster.kept(kind, id)
  const isAs = (wanted: State) => async (pve: PveReader) =>
    isSame(list, await now(pve), wanted) ? null : say('put-back.not-saved', { id })
  return {
    id: 'write',
    title: say(from === null ? 'put-back.step-add' : to === null ? 'put-back.step-remove' : 'put-back.step', { id }),
    act: write(input, { from, to }),
    change: differing(list, from, to).map((key) => ({ what: key, from: from?.[key] ?? null, to: to?.[key] ?? null })),
    isAlreadyDone: async (pve) => isSame(list, await now(pve), to),
    guard: async (pve) => (isSame(list, await now(pve), from) ? null : say('put-back.changed', { id })),
    verify: isAs(to),
    undo: {
      says: say('put-back.undo', { id }),
      act: () => write(input, { from: to, to: from }),
      verify: isAs(from),
      overwrites: { now: async (pve) => ({ ...(await now(pve)) }), wrote: to ?? {}, back: () => from ?? {} },
    },
  }
}
