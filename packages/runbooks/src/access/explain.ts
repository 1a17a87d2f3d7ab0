import type { AccessAnswer, AccessExplanation } from '@steward/contracts'
import type { ListContext } from '../resource/define-resource.ts'
import { editAction, listNames, rowAction, say } from '../resource/index.ts'
import { abilitiesOn } from './model/abilities.ts'
import {
  hasHolder,
  isToken,
  noAccess,
  permissionId,
  privilegesOfRole,
  realmOf,
  rootUser,
  userOf,
  type AccessConfig,
  type AclEntry,
} from './model/config.ts'
import { relevantOn, whyRefused } from './model/describe.ts'
import {
  decidingEntries,
  entriesOf,
  isBelow,
  isSeparated,
  privilegesOf,
  propagates,
  typicalPath,
  validUntil,
} from './model/evaluate.ts'
import { readAccess, readLockedUsers, readPrivileges, seesAllAccess } from './model/read.ts'
import { signInRepairs } from './user-list.ts'

type Reader = Pick<ListContext, 'get' | 'may' | 'now'>
type Verdict = Omit<AccessAnswer, 'label'>

const yes = (reason: Verdict['reason']): Verdict => ({ answer: 'yes', reason, repair: null })
const no = (reason: Verdict['reason'], repair: Verdict['repair'] = null): Verdict => ({ answer: 'no', reason, repair })
const unknown = (reason: Verdict['reason']): Verdict => ({ answer: 'unknown', reason, repair: null })

/** Whether a user or token can sign in, what it may do on a path, and which entry decides each answer. */
export async function explainAccess(holder: string, path: string, pve: Reader): Promise<AccessExplanation> {
  const config = await readAccess(pve)
  const signIn = { label: say('access.can-sign-in'), ...(await explainSignIn(config, holder, pve)) }
  if (!hasHolder(config, holder)) return { signIn, abilities: [], privileges: [] }
  const actual = seesAllAccess(pve) ? await readPrivileges(holder, path, pve) : null
  const expected = privilegesOf(config, holder, path)
  function verdictOn(privilege: string): Verdict {
    if (!actual) return unknown(say('access.hidden'))
    if (actual.has(privilege) !== expected.has(privilege))
      return unknown(say('access.differs', { holder, path, names: privilege }))
    const verdict = explainPrivilege(config, holder, path, privilege)
    return verdict.answer === 'yes' && signIn.answer === 'no' ? no(signIn.reason) : verdict
  }
  const known = relevantOn(path, privilegesOfRole(config, 'Administrator'))
  return {
    signIn,
    abilities: abilitiesOn(path, known).map(({ label, privilege }) => ({ label: say(label), ...verdictOn(privilege) })),
    privileges: known.map((name) => ({ label: say('access.name', { name }), ...verdictOn(name) })),
  }
}

async function explainSignIn(config: AccessConfig, holder: string, pve: Reader): Promise<Verdict> {
  if (!hasHolder(config, holder)) return seesAllAccess(pve) ? no(say('access.absent')) : unknown(say('access.hidden'))
  const userid = userOf(holder)
  const repairs = signInRepairs(userid)
  const until = validUntil(config, userid)
  const refusal = whyRefused(config, holder, pve.now())
  if (refusal && until === 0) return no(refusal, repairs.disabled)
  if (refusal) {
    const [runbook, input] = until < pve.now() ? ['user-edit', { userid }] : ['api-token-edit', { id: holder }]
    return no(refusal, rowAction('access.verb-no-expiry', runbook, { ...input, expire: null }))
  }
  if (isToken(holder)) return yes(say('access.why-token-valid'))
  if ((await readLockedUsers(pve)).has(userid)) return no(say('access.why-locked'), repairs.locked)
  const realm = (await pve.get('/access/domains')).find((row) => row.realm === realmOf(userid))
  if (!realm) return no(say('access.no-realm', { realm: realmOf(userid) }))
  if (realm.tfa && !(await pve.get('/access/tfa')).some((row) => row.userid === userid))
    return unknown(say('access.why-needs-factor', { realm: realm.realm }))
  if (realm.type === 'pve' || userid === rootUser) return yes(say('access.why-valid', { realm: realm.realm }))
  return unknown(say(realm.type === 'pam' ? 'access.pam-account' : 'access.why-external', { realm: realm.realm }))
}

function explainPrivilege(config: AccessConfig, holder: string, path: string, privilege: string): Verdict {
  if (holder === rootUser) return yes(say('access.root-always'))
  const user = userOf(holder)
  const ofUser = isToken(holder) ? explainPrivilege(config, user, path, privilege) : null
  if (ofUser && !isSeparated(config, holder)) return ofUser
  const grants = ({ role }: AclEntry) => privilegesOfRole(config, role).includes(privilege)
  const deciding = decidingEntries(config, holder, typicalPath(path))
  const [first] = deciding
  const granting = deciding.find(grants)
  if (granting)
    return ofUser?.answer === 'no'
      ? no(say('access.user-limits', { user }), ofUser.repair)
      : yes(say('access.why-granted', granting))
  if (first?.role === noAccess)
    return no(
      say('access.why-denied', first),
      rowAction('access.verb-lift', 'permission-remove', { id: permissionId(first) }),
    )
  const add = editAction('permission-create', { holder, path }, 'access.permission-add')
  const ineffective = entriesOf(config, holder).find(
    (entry) => grants(entry) && (entry.path === path || isBelow(path, entry.path)),
  )
  if (ineffective && ineffective.path !== typicalPath(path) && !propagates(config, ineffective))
    return no(say('access.why-not-inherited', ineffective), add)
  if (!first) return no(say(ofUser ? 'access.why-separated' : 'access.why-no-entry', { holder }), add)
  if (ineffective)
    return no(
      say('access.why-replaced', {
        ...first,
        other: ineffective.role,
        otherHolder: ineffective.holder,
        otherPath: ineffective.path,
      }),
      add,
    )
  return no(
    say('access.why-not-in-role', {
      names: listNames([...new Set(deciding.map((entry) => `${entry.role} (${entry.path})`))]),
    }),
    add,
  )
}
