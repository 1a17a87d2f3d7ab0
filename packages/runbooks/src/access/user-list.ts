import type { ResourceAction } from '@steward/contracts'
import { isOwnHolder } from '@steward/contracts'
import type { ListContext } from '../resource/define-resource.ts'
import { editAction, listNames, oncePerList, rowAction, rowState, say, type ListView } from '../resource/index.ts'
import { accessOf, meaningOf, usersTab } from './list-context.ts'
import { noAccess, permissionId, realmOf, rootUser, splitCommaList, type AccessConfig } from './model/config.ts'
import { describeExpiry, nameOfPath, scopeOf } from './model/describe.ts'
import { administratorsIn, entriesOf, validUntil } from './model/evaluate.ts'
import { readLockedUsers, seesAllAccess } from './model/read.ts'

const signInsOf = oncePerList(async (context) => {
  const [locked, factors, realms] = await Promise.all([
    readLockedUsers(context),
    context.get('/access/tfa'),
    context.get('/access/domains'),
  ])
  const withFactor = new Set(
    factors.flatMap(({ userid, entries }) => (entries.some(({ enable }) => enable !== 0) ? userid : [])),
  )
  return { locked, withFactor, realms }
})

export const signInRepairs = (userid: string) => ({
  disabled: rowAction('access.verb-enable', 'user-edit', { userid, enable: true }),
  expired: editAction('user-edit', { userid }, 'access.verb-extend'),
  locked: rowAction('access.verb-unlock', 'user-unlock', { userid }),
})

const maxSharesInMenu = 5

/** Only for guests that the user has through a single permission of their own. */
function unshareActions(userid: string, config: AccessConfig, context: ListContext): ResourceAction[] {
  const entries = entriesOf(config, userid).filter(({ path }) => scopeOf(path) === 'guest')
  const shares = [...Map.groupBy(entries, ({ path }) => path).values()]
    .flatMap((onGuest) => (onGuest.length === 1 ? onGuest : []))
    .filter(({ holder, role }) => holder === userid && role !== noAccess)
  return (shares.length > maxSharesInMenu ? [] : shares).map((share) => ({
    ...rowAction('share.stop', 'permission-remove', { id: permissionId(share) }),
    title: say('share.stop', { name: nameOfPath(share.path, context) }),
  }))
}

function actionsOf(
  userid: string,
  obstacle: 'disabled' | 'expired' | 'locked' | null,
  unshare: readonly ResourceAction[],
  canSignOut: boolean,
): ResourceAction[] {
  const isRoot = userid === rootUser
  return [
    obstacle && signInRepairs(userid)[obstacle],
    obstacle !== 'expired' && editAction('user-edit', { userid }),
    !isRoot && editAction('guest-share', { user: userid }, 'share.form'),
    ...unshare,
    !isRoot && editAction('permission-create', { holder: userid }, 'access.permission-add'),
    editAction('api-token-create', { userid }, 'access.token-add'),
    ['pve', 'pam'].includes(realmOf(userid)) && editAction('user-password', { userid }, 'access.password-form'),
    canSignOut && rowAction('access.verb-sign-out', 'user-sign-out', { userid }),
    obstacle !== 'disabled' && rowAction('access.verb-disable', 'user-edit', { userid, enable: false }),
    !isRoot && rowAction('resource.verb-remove', 'user-remove', { userid }),
  ].flatMap((action) => action || [])
}

export const userListView: ListView = {
  ...usersTab,
  purpose: 'access.users-purpose',
  columns: ['column.may', 'column.sign-in'],
  rules: ['user-enabled-but-expired', 'reading-account-sees-nothing', 'reading-account-tasks-blind'],
  async headline(_, context) {
    if (!seesAllAccess(context)) return { lead: say('access.partial') }
    const [config, locked] = await Promise.all([accessOf(context), readLockedUsers(context)])
    const canSignIn = (user: string) =>
      validUntil(config, user) >= context.now() && !locked.has(user) && !isOwnHolder(user)
    const names = listNames(administratorsIn(config).filter(canSignIn))
    return {
      headline: say('access.headline', { count: [...config.user.keys()].filter(canSignIn).length }),
      lead: say(names ? 'access.administrators' : 'access.no-administrator', { names }),
    }
  },
  async describe({ id, settings }, context) {
    const [config, { locked, withFactor, realms }] = await Promise.all([accessOf(context), signInsOf(context)])
    const until = validUntil(config, id)
    const realm = realms.find((row) => row.realm === realmOf(id))
    const obstacle = until === 0 ? 'disabled' : until < context.now() ? 'expired' : locked.has(id) ? 'locked' : null
    const method = realm?.type === 'pve' || realm?.type === 'pam' ? realm.type : 'realm'
    const signIn = realm
      ? rowState(
          'ok',
          say(`access.by-${method}${withFactor.has(id) ? '-factor' : ''}`, { realm: realm.comment ?? realm.realm }),
        )
      : rowState('off', say('access.no-realm', { realm: realmOf(id) }))
    const fullName = `${settings['firstname'] ?? ''} ${settings['lastname'] ?? ''}`.trim()
    return {
      note:
        [fullName, settings['comment'], ...splitCommaList(settings['groups']).map((group) => `@${group}`)]
          .filter(Boolean)
          .join(' · ') || null,
      isOwn: isOwnHolder(id),
      meaning: [
        ...(await meaningOf(id, context)),
        ...(until >= context.now() && until < Infinity ? [describeExpiry(until)] : []),
      ],
      state: obstacle
        ? rowState(obstacle === 'locked' ? 'warn' : 'off', say(`access.state-${obstacle}`))
        : isOwnHolder(id)
          ? null
          : signIn,
      actions: actionsOf(
        id,
        obstacle,
        unshareActions(id, config, context),
        until >= context.now() && id !== context.user && !isOwnHolder(id),
      ),
    }
  },
}
