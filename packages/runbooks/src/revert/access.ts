import { aclByPath, parseAclRoles, type StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { reviewAccess, withAccessGuard } from '../access/guard/review.ts'
import { permissionId, type AccessChange } from '../access/model/config.ts'
import { aclAct } from '../access/permission.ts'
import { block, defineRunbook, listChecks, noImpact } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import type { Review } from '../resource/review.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { changedAgainChecks, revertInputShape, unrevertableChecks } from '../shared/revert-input.ts'

const Input = z.object({
  path: z.string().regex(/^\/[\w./-]{0,200}$/),
  // PVE splits lists of users at these characters.
  ...revertInputShape(/^[^\s,;\p{Cc}]{1,200}$/u),
})
type Input = z.infer<typeof Input>
type Readings = {
  now: StoredSettings
  quorate: boolean | null
  review?: Review
  /** Users, groups and roles that would get an entry, but no longer exist. */
  gone: readonly string[]
}
/** One role of a user, group or token. `from` and `to` say whether it propagates; null: the holder does not have it. */
type Entry = { holder: string; role: string; from: boolean | null; to: boolean | null }

/** Gives users, groups and tokens their former roles on one path. */
export const accessRevert = defineRunbook<Input, Readings>({
  id: 'access-put-back',
  changes: ['permissions'],
  input: Input,
  subject: ({ path }) => ({ kind: 'cluster', id: `acl ${path}` }),
  async read(input, pve) {
    const now = (await readAcl(input.path, pve)) ?? {}
    const known = await readAccessNames(pve)
    const named = entriesOf(input, now).flatMap(({ holder, role, to }) =>
      to === null ? [] : [holder.replace(/!.*/, ''), role],
    )
    const gone = [...new Set(named)].filter((name) => !known.includes(name))
    const review = await reviewAccess(
      entriesOf(input, now).map((entry) => toChange(input.path, entry)),
      pve,
    )
    return { now, quorate: await pve.cluster.quorate(), review, gone }
  },
  title: ({ path }) => say('put-back.title-acl', { id: path }),
  checks(input, readings) {
    const entries = entriesOf(input, readings.now)
    return listChecks(
      quorateCheck(readings),
      changedAgainChecks(input, readings.now),
      unrevertableChecks([], entries.length > 0),
      readings.gone.map((id) => block(`gone-${id}`, say('put-back.gone', { id }))),
      readings.gone.length === 0 && readings.review?.checks,
    )
  },
  compare: (_, { review }) => review?.comparison ?? [],
  steps: (input, { now, review }) =>
    entriesOf(input, now).map((entry) =>
      withAccessGuard(aclStep(input.path, entry), [toChange(input.path, entry)], review),
    ),
  impact: () => ({ ...noImpact, says: say('put-back.acl-costs') }),
  // A link can open this plan, so a single click must not grant anything.
  confirm: ({ path }) => path,
  permissions: [{ privilege: 'Permissions.Modify', on: ({ path }) => path }],
})

/** Roles are granted before others are withdrawn, so that the user keeps the permission for the next step. */
function entriesOf({ lines }: Input, now: StoredSettings): Entry[] {
  const all = Object.entries(lines).flatMap(([holder, line]) => {
    const [present, former] = [parseAclRoles(now[holder] ?? null), parseAclRoles(line)]
    return [...new Set([...former.keys(), ...present.keys()])].map((role) => ({
      holder,
      role,
      from: present.get(role) ?? null,
      to: former.get(role) ?? null,
    }))
  })
  return all.filter(({ from, to }) => from !== to).toSorted((a, b) => Number(a.to === null) - Number(b.to === null))
}

const settingsOf = (propagate: boolean | null) => (propagate === null ? null : { propagate: propagate ? '1' : '0' })
const toChange = (path: string, { from, to, ...entry }: Entry): AccessChange => ({
  kind: 'permission',
  id: permissionId({ ...entry, path }),
  from: settingsOf(from),
  to: settingsOf(to),
})

export function aclStep(path: string, entry: Entry): Step {
  const { holder, role, from, to } = entry
  const has = async (pve: PveReader) => parseAclRoles((await readAcl(path, pve))?.[holder] ?? null).get(role) ?? null
  const isAs = (wanted: boolean | null) => async (pve: PveReader) =>
    (await has(pve)) === wanted ? null : say('put-back.not-saved', { id: path })
  return {
    id: `${holder} ${role}`,
    title: say(to === null ? 'put-back.step-withdraw' : 'put-back.step-grant', { holder, role }),
    act: aclAct({ holder, path, role }, to),
    isAlreadyDone: async (pve) => (await has(pve)) === to,
    verify: isAs(to),
    undo: {
      says: say('put-back.undo', { id: path }),
      act: () => aclAct({ holder, path, role }, from),
      verify: isAs(from),
    },
  }
}

export const readAcl = async (path: string, pve: PveReader): Promise<StoredSettings | null> =>
  aclByPath(await pve.get('/access/acl')).get(path) ?? null

const readAccessNames = async (pve: PveReader): Promise<string[]> => [
  ...(await pve.get('/access/users')).map(({ userid }) => userid),
  ...(await pve.get('/access/groups')).map(({ groupid }) => `@${groupid}`),
  ...(await pve.get('/access/roles')).map(({ roleid }) => roleid),
]
