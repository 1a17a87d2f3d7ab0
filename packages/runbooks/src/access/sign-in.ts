import * as z from 'zod'
import type { RunCheck } from '@steward/contracts'
import { pveshAct } from '../acts.ts'
import { defineRunbook, noImpact } from '../define-runbook.ts'
import { secret } from '../form/fields.ts'
import { subjectOfEntry } from '../resource/define-resource.ts'
import { block, listChecks, inform, readEntry, readResource, say, warn, type EntryReadings } from '../resource/index.ts'
import { missingEntryCheck } from '../resource/operations.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { existingUser, newPassword } from './fields.ts'
import { isToken, realmOf, rootUser } from './model/config.ts'
import { readLockedUsers } from './model/read.ts'
import { modifyPermission, realmPermission, userResource } from './user.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import type { AccessDependent, PveReader } from '../pve-reader.ts'
import { stopChecks } from './guard/lock-out.ts'

const subject = ({ userid }: { userid: string }) => subjectOfEntry(userResource, userid)
const userChecks = (readings: EntryReadings) =>
  listChecks(quorateCheck(readings), !readings.entry && missingEntryCheck(userResource, readings.id))

type SessionReadings = EntryReadings & { actor: string; dependents: AccessDependent[] }

/** The user's tokens are left out, because they stay valid. */
const readSessionOwner = async ({ userid }: { userid: string }, pve: PveReader): Promise<SessionReadings> => ({
  ...(await readResource(userResource, userid, pve)),
  actor: pve.user,
  dependents: (await pve.access.dependents()).filter(({ holder }) => holder === userid),
})

/** Advisory, so that a user cannot hold back their own scheduled sign-out by scheduling a change. */
const signOutChecks = ({ dependents }: SessionReadings): RunCheck[] =>
  dependents.flatMap(stopChecks).map((check) => ({ ...check, advisory: true }))

const PasswordInput = z.object({
  userid: existingUser(),
  password: newPassword(),
  ownPassword: secret({ label: 'access.own-password', help: 'access.own-password-help', max: 64 }).optional(),
})

export const userPassword = defineRunbook<z.infer<typeof PasswordInput>, SessionReadings>({
  id: 'user-password',
  input: PasswordInput,
  form: { title: 'access.password-form' },
  subject,
  read: readSessionOwner,
  stored: upgradeWithDefaults(2, { dependents: [] }),
  title: ({ userid }) => say('access.password-title', { id: userid }),
  checks({ userid, ownPassword }, readings) {
    const { actor } = readings
    const realm = realmOf(userid)
    if (isToken(actor)) return [block('token', say('access.password-by-token'))]
    return listChecks(
      userChecks(readings),
      realm !== 'pve' && realm !== 'pam' && block('realm', say('access.foreign-password', { realm })),
      realm === 'pam' &&
        (actor === rootUser || actor === userid
          ? warn('pam', say('access.pam-password'))
          : block('pam', say('access.pam-by-root'))),
      actor !== rootUser && !ownPassword && block('own-password', say('access.own-password-needed')),
      actor === userid
        ? warn('own', say('access.password-is-own'))
        : [inform('sessions', say('access.signs-out', { id: userid })), ...signOutChecks(readings)],
    )
  },
  steps: ({ userid, password, ownPassword }) => [
    {
      id: 'password',
      title: say('access.password-title', { id: userid }),
      act: pveshAct('PUT /access/password', {
        parameters: { userid, password: [password], ...(ownPassword && { 'confirmation-password': [ownPassword] }) },
      }),
      // A password cannot be read back, so only PVE's acceptance proves it.
      provenByTask: true,
      explainFailure({ words }) {
        if (/Authentication failure|invalid credentials/.test(words)) return say('access.own-password-wrong')
        const [, name] = /change password failed: user '(.+)' does not exist/.exec(words) ?? []
        return name ? say('access.no-linux-account', { name }) : null
      },
      verify: async (pve) =>
        (await readEntry(userResource, userid, pve)) ? null : say('put-back.gone', { id: userid }),
      atomic: true,
      undo: { notPossible: say('access.password-no-undo') },
    },
  ],
  impact: () => ({ ...noImpact, irreversible: true, says: say('access.password-no-undo') }),
  confirm: ({ userid }) => userid,
  declaration: () => say('access.will-copy'),
  permissions: [
    ({ userid }, { actor, entry }) => (actor === userid ? [] : [modifyPermission(entry), realmPermission(userid)]),
  ],
})

export const userSignOut = defineRunbook<{ userid: string }, SessionReadings>({
  id: 'user-sign-out',
  input: z.object({ userid: existingUser() }).describe('End all sessions and consoles of a user in Steward'),
  subject,
  read: readSessionOwner,
  title: ({ userid }) => say('access.sign-out-title', { id: userid }),
  checks: ({ userid }, readings) =>
    listChecks(
      !readings.entry && missingEntryCheck(userResource, userid),
      readings.actor === userid && block('own', say('access.sign-out-own')),
      signOutChecks(readings),
    ),
  steps: ({ userid }) => [
    {
      id: 'sign-out',
      title: say('access.sign-out-title', { id: userid }),
      // Sessions are Steward's own, and PVE cannot revoke a ticket.
      act: null,
      isNeeded: async (pve) => (await pve.access.countSessions(userid)) > 0,
      async verify(pve) {
        await pve.access.endSessions(userid)
        return (await pve.access.countSessions(userid)) === 0 ? null : say('access.still-signed-in', { id: userid })
      },
      undo: 'nothing-to-undo',
    },
  ],
  impact: () => ({ ...noImpact, says: say('access.sign-out-impact') }),
  permissions: [{ privilege: 'User.Modify' }, (_, { entry }) => [modifyPermission(entry)]],
})

export const userUnlock = defineRunbook<{ userid: string }, EntryReadings & { isLocked: boolean }>({
  id: 'user-unlock',
  changes: ['user'],
  input: z.object({ userid: existingUser() }).describe('Unlock a second factor that wrong codes have locked'),
  subject,
  read: async ({ userid }, pve) => ({
    ...(await readResource(userResource, userid, pve)),
    isLocked: (await readLockedUsers(pve)).has(userid),
  }),
  title: ({ userid }) => say('access.unlock-title', { id: userid }),
  checks: (_, readings) => [
    ...userChecks(readings),
    readings.isLocked ? warn('guessed', say('access.unlock-risk')) : inform('same', say('config.same')),
  ],
  steps: ({ userid }) => [
    {
      id: 'unlock',
      title: say('access.unlock-title', { id: userid }),
      act: pveshAct('PUT /access/users/{userid}/unlock-tfa', { path: { userid } }),
      isAlreadyDone: async (pve) => !(await readLockedUsers(pve)).has(userid),
      verify: async (pve) => ((await readLockedUsers(pve)).has(userid) ? say('access.why-locked') : null),
      atomic: true,
      undo: { notPossible: say('access.unlock-no-undo') },
    },
  ],
  impact: () => ({ ...noImpact, irreversible: true, says: say('access.unlock-no-undo') }),
  permissions: [{ privilege: 'User.Modify' }, (_, { entry }) => [modifyPermission(entry)]],
})
