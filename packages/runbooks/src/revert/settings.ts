import { alwaysPresentSettingOf, resourceKinds, type RunCheck, type TranslatableMessage } from '@steward/contracts'
import { canRevert, type StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { acceptedJobId, isRootOnlyOption, needsStorageOption } from '../backup-job/job.ts'
import { block, defineRunbook, listChecks, warn } from '../define-runbook.ts'
import { findResource, resources } from '../lists/resources.ts'
import type { PveReader } from '../pve-reader.ts'
import { revertRulesOf, sayAbout, subjectOfEntry, type Resource } from '../resource/define-resource.ts'
import { changedKeys, readEntry, withEdits, type EntryChange } from '../resource/entries.ts'
import {
  changeChecks,
  changePermissions,
  changeStep,
  readResource,
  type EntryReadings,
} from '../resource/operations.ts'
import { say } from '../say.ts'
import { uncheckedJobChecks } from '../storage/config/users.ts'
import { shorterRetention } from '../storage/config/retention.ts'
import { changedAgainChecks, revertInputShape, unrevertableChecks } from '../shared/revert-input.ts'
import {
  findExcludedStorageUsers,
  storageUserKinds,
  type ExcludedStorageUsers,
} from '../storage/config/excluded-users.ts'

const Input = z.object({
  kind: z.enum(resources.map(({ kind }) => kind)),
  id: z.string().regex(/^(?!\.+$)[\p{L}\p{N}_.:/@+-]{1,200}$/u),
  ...revertInputShape(/^[a-z][\w-]{0,40}$/),
})
type Input = z.infer<typeof Input>
/** The settings of an object; null: it does not exist. */
type State = StoredSettings | null
type Readings = EntryReadings & {
  /** The guest of an HA resource: null if it is gone. */
  guest?: { haState: string | null } | null
  /** The storage that a job would use, if it accepts no backups. */
  unusable?: string
  /** The former retention, if it would delete backups that are kept now. */
  shorter?: string
  /** The HA rules that name a resource which is to be removed. */
  rules?: readonly string[]
  excluded?: ExcludedStorageUsers
  /** Settings for root@pam only, with a value that the job never had. */
  unrecorded?: readonly string[]
  /** The former HA group, if PVE no longer has it. */
  goneGroup?: string
}

/** Gives an entry of a list its former settings, or adds or removes it again. */
export const settingsRevert = defineRunbook<Input, Readings>({
  id: 'settings-put-back',
  input: Input,
  changes: resourceKinds,
  subject: (input) => subjectOfEntry(resourceOf(input), input.id),
  async read(input, pve) {
    const { kind, id } = input
    const resource = resourceOf(input)
    const found = await readEntry(resource, id, pve)
    const readings = await readResource(
      resource,
      kind === 'job' && !found && wasRemoved(input) ? acceptedJobId(id) : id,
      pve,
    )
    const former = formerOf(input, readings.entry)
    if (found && !former && resource.usedBy) readings.usedBy = await resource.usedBy(id, pve)
    if (resource.reviewer) readings.review = await resource.reviewer.review(changeOf(input, readings), pve)
    if (kind === 'ha') {
      const guest = await pve.guest.find(Number(id.split(':')[1]))
      const rules = former === null ? await pve.cluster.haRulesOf(id) : []
      const group = former?.['group']
      const isGone =
        group !== undefined && group !== readings.entry?.['group'] && !(await pve.cluster.haGroups()).includes(group)
      return { ...readings, guest: guest && { haState: guest.ha.state }, rules, ...(isGone && { goneGroup: group }) }
    }
    if (kind !== 'storage' && kind !== 'job') return readings
    const storage = kind === 'job' ? former?.['storage'] : undefined
    const isUsable = storage === undefined || (await pve.storage.content(storage))?.includes('backup')
    const shorter = await shorterRetention(kind, { now: readings.entry, former }, pve)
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
  stored: {
    version: 2,
    upgrade: (old: Readings & { now: State; newId?: string }, { input }) => ({
      ...old,
      id: old.newId ?? input.id,
      entry: old.now && withEdits(old.now, input.kind === 'job' ? { type: null } : {}),
    }),
  },
  title(input) {
    const { kind, id } = input
    if (kind === 'ha' || kind === 'job') return say(`put-back.${wasAdded(input) ? 'remove' : 'title'}-${kind}`, { id })
    if (kind === 'storage') return say('put-back.title-storage', { id })
    return sayAbout(resourceOf(input), wasAdded(input) ? 'resource.remove' : 'resource.put-back', id)
  },
  checks: checksOf,
  compare: (input, readings) =>
    resourceOf(input).compare?.(changeOf(input, readings), readings) ?? readings.review?.comparison ?? [],
  confirm: ({ id }, { review, shorter }) => review?.confirm ?? (shorter === undefined ? null : id),
  steps(input, readings) {
    const change = changeOf(input, readings)
    const { id, from, to } = change
    const losesId = input.kind === 'job' && to === null && acceptedJobId(id) !== id
    return [
      changeStep(resourceOf(input), change, readings, {
        id: 'write',
        title: say(from === null ? 'put-back.step-add' : to === null ? 'put-back.step-remove' : 'put-back.step', {
          id,
        }),
        ...(from && { compared: rulesOf(input).keys }),
        ...(readings.rules?.length && { undo: { notPossible: say('put-back.undo-rules') } }),
        ...(losesId && { undo: { notPossible: say('put-back.undo-id') } }),
      }),
    ]
  },
  impact: (input, { entry: now, shorter, excluded }) => ({
    downtime:
      (input.kind === 'ha' && stateOf(now) !== stateOf(formerOf(input, now))) || excluded?.guests.length
        ? 'maybe'
        : 'none',
    data: shorter === undefined ? 'none' : 'old-backups',
    says: input.kind === 'ha' ? haCosts(formerOf(input, now)) : null,
  }),
  permissions: [(input, readings) => changePermissions(resourceOf(input), changeOf(input, readings), readings)],
})

/** A script runs as root on every node, so a link to a plan must not be able to name any other than a former one. */
async function findUnrecorded({ id, lines }: Input, pve: PveReader): Promise<string[]> {
  const wanted = Object.entries(lines).filter(([key, line]) => isRootOnlyOption(key) && line !== null)
  const changes = wanted.length === 0 ? [] : await pve.cluster.changesOf('job', id)
  return wanted.flatMap(([key, line]) =>
    changes.some((change) => change.key === key && change.from === line) ? [] : [key],
  )
}

/** With other values, a storage shows other volumes. */
const isLocation = (key: string) =>
  /^(content-dirs|data-pool|fs-name|monhost|namespace|pool|port|server|subdir)$/.test(key)

const stateOf = (settings: State) => (settings === null ? '' : (settings['state'] ?? 'started'))

function haCosts(former: State): TranslatableMessage | null {
  const state = stateOf(former)
  if (former === null) return null
  return state === 'stopped' || state === 'disabled' ? say('put-back.ha-stops') : say('put-back.ha-costs', { state })
}

function resourceOf({ kind }: Input): Resource {
  const resource = findResource(kind)
  if (!resource) throw new TypeError(`${kind} is no resource`)
  return resource
}

const rulesOf = (input: Input) => revertRulesOf(resourceOf(input))
const wasAdded = ({ kind, lines }: Input) => lines[alwaysPresentSettingOf(kind)] === null
const wasRemoved = ({ kind, lines }: Input) => typeof lines[alwaysPresentSettingOf(kind)] === 'string'

const isPossible = (input: Input, now: State, key: string) =>
  canRevert(rulesOf(input).keys, { key, line: input.lines[key] ?? null }, now ?? {}) &&
  !(needsStorageOption(key) && input.lines[key] !== null && !withEdits(now, input.lines)['storage'])

const changeOf = (input: Input, { id, entry }: Readings): EntryChange => ({
  id,
  from: entry,
  to: formerOf(input, entry),
})

/** The object as it will be, with the settings that can be reverted. */
function formerOf(input: Input, now: State): State {
  if (wasAdded(input)) return rulesOf(input).addsAndRemoves ? null : now
  const lines = Object.entries(input.lines).filter(([key]) => isPossible(input, now, key))
  return withEdits(now ?? {}, Object.fromEntries(lines))
}

function checksOf(input: Input, readings: Readings): RunCheck[] {
  const { id, lines } = input
  const { entry: now, guest, unusable, shorter, rules = [], excluded, id: newId, unrecorded, goneGroup } = readings
  const { addsAndRemoves } = rulesOf(input)
  const change = changeOf(input, readings)
  if (now === null && !wasAdded(input) && !(wasRemoved(input) && addsAndRemoves))
    return [block('gone', say(input.kind !== 'storage' ? 'put-back.gone' : 'put-back.storage-gone', { id }))]
  const former = formerOf(input, now)
  const left = Object.keys(lines).filter(
    (key) =>
      former !== null &&
      ![resourceOf(input).idKey, 'type'].includes(key) &&
      !isPossible(input, now, key) &&
      (now?.[key] ?? null) !== lines[key],
  )
  const changed = former === null ? [] : changedKeys(resourceOf(input), change)
  const forRoot = input.kind === 'job' ? changed.filter(isRootOnlyOption) : []
  const moved = input.kind === 'storage' ? changed.filter(isLocation) : []
  return listChecks(
    changeChecks(resourceOf(input), change, readings),
    now !== null && changedAgainChecks(input, now),
    unrevertableChecks(left, (now === null) !== (former === null) || changed.length > 0),
    input.kind === 'ha' && guest === null && former !== null && block('guest', say('check.guest-missing')),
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
    newId !== id && warn('id', say('put-back.new-id', { id, newId })),
    uncheckedJobChecks(excluded?.uncheckedJobs),
    storageUserKinds.flatMap((users) =>
      excluded?.[users]?.length
        ? [warn(users, say(`put-back.${users}-excluded`, { id, names: excluded[users].join(', ') }))]
        : [],
    ),
    unusable !== undefined && block('storage', say('backup.no-content', { storage: unusable })),
  )
}
