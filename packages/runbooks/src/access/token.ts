import { isOwnHolder } from '@steward/contracts'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { noImpact } from '../define-runbook.ts'
import { entry, text, toggle } from '../form/fields.ts'
import {
  block,
  defineOperation,
  defineResource,
  editableFields,
  editAction,
  listChecks,
  readEntry,
  rowAction,
  rowState,
  say,
  toEdits,
} from '../resource/index.ts'
import { existingUser, expiry, note, tokenNamePattern, tokenPattern } from './fields.ts'
import { stopCheck } from './guard/lock-out.ts'
import { reviewerFor } from './guard/review.ts'
import { accessOf, meaningOf, usersTab } from './list-context.ts'
import { disabledExpiry, userOf } from './model/config.ts'
import { describeExpiry } from './model/describe.ts'
import { validUntil } from './model/evaluate.ts'
import { tokenList, userList } from './model/read.ts'
import { modifyPermission } from './user.ts'

const { entryPath } = tokenList
const isBeforePve91 = (release: string): boolean => /^(8\.|9\.0)/.test(release)
const pathOf = (id: string) => ({ userid: userOf(id), tokenid: id.slice(userOf(id).length + 1) })

export const tokenResource = defineResource({
  ...tokenList,
  kind: 'api-token',
  source: 'pve-access-control: src/PVE/API2/User.pm',
  noun: 'api-token',
  calls: [`POST ${entryPath}`, `PUT ${entryPath}`, `DELETE ${entryPath}`],
  actOf: ({ id, from, to }, parameters) =>
    to
      ? pveshAct(`${from ? 'PUT' : 'POST'} ${entryPath}`, { path: pathOf(id), parameters })
      : pveshAct(`DELETE ${entryPath}`, { path: pathOf(id) }),
  // All users may manage their own tokens.
  privilege: { privilege: 'User.Modify', or: 'VM.Audit' },
  read: async (id, pve) => ({
    actor: pve.user,
    user: await readEntry(userList, userOf(id), pve),
    release: (await pve.get('/version')).release,
  }),
  // PVE accepts an empty comment, but ignores it before pve-access-control 9.0.4.
  checks: ({ from, to }, { release }) =>
    listChecks(
      Boolean(from?.['comment'] && to && !to['comment']) &&
        isBeforePve91(release) &&
        block('comment', say('access.comment-stays')),
    ),
  permissions: ({ id }, { actor, user }) => (actor === userOf(id) ? [] : [modifyPermission(user)]),
  noEffects: 'changes only who has access',
  // Tokens get no versions, because a removed one cannot be put back with its secret.
  versionedAs: 'user',
  reviewer: reviewerFor('api-token'),
  list: {
    ...usersTab,
    purpose: 'access.tokens-purpose',
    columns: ['column.may', 'column.validity'],
    addLabel: 'access.token-add',
    async describe({ id, settings }, context) {
      const until = validUntil(await accessOf(context), id)
      const isDisabled = Number(settings['expire']) === disabledExpiry
      const isSeparated = settings['privsep'] !== '0'
      return {
        isOwn: isOwnHolder(id),
        meaning: [...(await meaningOf(id, context)), ...(isSeparated ? [] : [say('access.like-user')])],
        state:
          until >= context.now()
            ? rowState('ok', describeExpiry(until))
            : rowState('off', say(until > disabledExpiry ? 'access.state-expired' : 'access.state-disabled')),
        actions: [
          isDisabled && rowAction('access.verb-enable', 'api-token-edit', { id, expire: null }),
          editAction('api-token-edit', { id }),
          isSeparated && editAction('permission-create', { holder: id }, 'access.permission-add'),
          rowAction('access.verb-regenerate', 'api-token-regenerate', { id }),
          !isDisabled && rowAction('access.verb-disable', 'api-token-edit', { id, expire: disabledExpiry }),
          rowAction('resource.verb-remove', 'api-token-remove', { id }),
        ].flatMap((action) => action || []),
      }
    },
  },
})

const fields = {
  privsep: toggle({ label: 'access.privsep', help: 'access.privsep-help' }).default(true),
  expire: expiry(),
  comment: note(),
}
const Named = z.object({ id: entry({ of: ['api-token'], pattern: tokenPattern, label: 'access.token', given: true }) })
const idOf = ({ userid, tokenid }: { userid: string; tokenid: string }) => `${userid}!${tokenid}`
const losesSecret = { ...noImpact, irreversible: true, says: say('access.token-no-undo') } as const

export const tokenCreate = defineOperation(tokenResource, 'create', {
  input: z.object({
    userid: existingUser(),
    tokenid: text({ label: 'pool.name', max: 64, pattern: tokenNamePattern, rule: say('access.token-name-rule') }),
    ...fields,
  }),
  form: { title: 'access.token-add' },
  subject: (input) => ({ kind: 'cluster', id: `api-token ${idOf(input)}` }),
  chooseId: async (input) => idOf(input),
  title: (input) => say('access.token-title', { id: idOf(input) }),
  edits: ({ privsep, expire, comment }) => toEdits({ privsep, expire, comment }),
  impact: () => ({ ...noImpact, says: say('access.shown-once') }),
  next: (input) =>
    input.privsep
      ? [
          {
            title: say('access.permission-add'),
            runbook: 'permission-create',
            input: { holder: idOf(input) },
            ask: true,
          },
        ]
      : [],
})

export const tokenEdit = defineOperation(tokenResource, 'edit', {
  input: z.object({ ...Named.shape, ...editableFields(tokenResource, fields) }),
  form: { title: 'access.token-edit' },
})

export const tokenRemove = defineOperation(tokenResource, 'remove', {
  input: Named.describe('Remove an API token with its permissions'),
  steps: (_, __, write) => [write({ undo: { notPossible: losesSecret.says } })],
  impact: () => losesSecret,
  confirm: ({ id }) => pathOf(id).tokenid,
})

export const tokenRegenerate = defineOperation(tokenResource, 'edit', {
  id: 'api-token-regenerate',
  input: Named.describe('Give an API token a new secret, and keep its permissions'),
  read: async ({ id }, pve) => ({
    dependents: (await pve.access.dependents()).filter(({ holder }) => holder === id),
  }),
  title: ({ id }) => say('access.regenerate-title', { id }),
  checks: ({ id }, { actor, release, dependents }) =>
    listChecks(
      actor === id && block('own', say('access.own-account', { id })),
      isBeforePve91(release) && block('release', say('access.cannot-regenerate')),
      dependents.map(stopCheck),
    ),
  steps: (_, __, write) => [
    write({
      parameters: { regenerate: '1' },
      provenByTask: true,
      // The parameter came with an update of PVE 9.1.
      explainFailure: ({ words }) => (words.includes('regenerate') ? say('access.cannot-regenerate') : null),
      undo: { notPossible: losesSecret.says },
    }),
  ],
  impact: () => losesSecret,
  confirm: ({ id }) => pathOf(id).tokenid,
  declaration: () => say('access.will-copy'),
})
