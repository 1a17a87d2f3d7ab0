import * as z from 'zod'
import { aclPath, entry, toggle } from '../form/fields.ts'
import { block, listChecks, say } from '../resource/index.ts'
import { missingEntryCheck } from '../resource/operations.ts'
import { defineAccessRunbook } from './define-access-runbook.ts'
import { holderField, roleField } from './fields.ts'
import { changeTo, parsePermissionId, permissionId, type AccessConfig } from './model/config.ts'
import { grantPermission, permissionResource } from './permission.ts'

const permissions = [permissionResource.privilege]
const subjectOn = ({ path }: { path: string }) => ({ kind: 'cluster', id: `acl ${path}` }) as const
const propagateLabels = { label: 'access.propagate', help: 'access.propagate-help' } as const
const Named = z.object({
  id: entry({ of: ['permission'], pattern: /^[^\s,;]+ \/[\w./-]* [\w.-]+$/, label: 'access.permission', given: true }),
})

const takenChecks = (config: AccessConfig, id: string) =>
  listChecks(config.permission.has(id) && block('id', say('access.permission-taken', parsePermissionId(id))))
const missing = (id: string) => ({ changes: [], checks: [missingEntryCheck(permissionResource, id)] })

const NewPermission = z.object({
  holder: holderField(),
  path: aclPath(),
  role: roleField(),
  propagate: toggle(propagateLabels).default(true),
})

export const permissionCreate = defineAccessRunbook<z.infer<typeof NewPermission>>({
  id: 'permission-create',
  input: NewPermission,
  form: { title: 'access.permission-add' },
  subject: subjectOn,
  title: ({ holder, path, role }) => say('access.grant', { holder, path, role }),
  propose: async (input, config) => ({
    changes: [changeTo(config, 'permission', permissionId(input), { propagate: input.propagate ? '1' : '0' })],
    checks: takenChecks(config, permissionId(input)),
  }),
  permissions,
})

const Edit = Named.extend({
  role: roleField({ current: (settings) => settings['role'] ?? '' }).optional(),
  propagate: toggle({ ...propagateLabels, current: (settings) => settings['propagate'] !== '0' }).optional(),
})

export const permissionEdit = defineAccessRunbook<z.infer<typeof Edit>>({
  id: 'permission-edit',
  input: Edit,
  form: { title: 'access.permission-edit' },
  subject: ({ id }) => subjectOn(parsePermissionId(id)),
  title: ({ id }) => say('access.regrant', parsePermissionId(id)),
  async propose({ id, role, propagate }, config) {
    const from = config.permission.get(id)
    if (!from) return missing(id)
    const newId = permissionId({ ...parsePermissionId(id), ...(role && { role }) })
    const grant = changeTo(
      config,
      'permission',
      newId,
      propagate === undefined ? from : { propagate: propagate ? '1' : '0' },
    )
    if (newId === id) return { changes: [grant], checks: [] }
    return { changes: [grant, changeTo(config, 'permission', id, null)], checks: takenChecks(config, newId) }
  },
  permissions,
})

const permissionToRemove = (id: string) => grantPermission(parsePermissionId(id).path)

export const permissionRemove = defineAccessRunbook<z.infer<typeof Named>, { mayBeHidden?: boolean }>({
  id: 'permission-remove',
  input: Named.describe('Remove one permission'),
  subject: ({ id }) => subjectOn(parsePermissionId(id)),
  title: ({ id }) => say('access.withdraw', parsePermissionId(id)),
  async propose({ id }, config, pve) {
    if (config.permission.has(id)) return { changes: [changeTo(config, 'permission', id, null)], checks: [] }
    // PVE silently omits the permissions that a user may neither audit nor change.
    const { path, privilege, or = privilege } = permissionToRemove(id)
    const wouldBeListed = pve.may('/access', 'Sys.Audit') || pve.may(path, privilege) || pve.may(path, or)
    return { ...missing(id), mayBeHidden: !wouldBeListed }
  },
  isNeedless: (_, { changes, mayBeHidden }) => changes.length === 0 && !mayBeHidden,
  permissions: [...permissions, ({ id }, { mayBeHidden }) => (mayBeHidden ? [permissionToRemove(id)] : [])],
})
