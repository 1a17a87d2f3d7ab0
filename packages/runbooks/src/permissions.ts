import type { Permission, RequiredPrivilege, Runbook } from './define-runbook.ts'
import type { Json } from './text.ts'

type Declared = Pick<Runbook, 'permissions'>

export const guestAclPath = ({ vmid }: { vmid: number }): string => `/vms/${vmid}`
export const nodeAclPath = ({ node }: { node: string }): string => `/nodes/${node}`

const requiredPrivileges = ({ permissions }: Declared) => permissions.filter((rule) => typeof rule !== 'function')

/** A runbook is offered to a user who has each of its required privileges on at least one path. */
export const isRunbookOffered = (book: Declared, hasAnywhere: (privilege: string) => boolean): boolean =>
  requiredPrivileges(book).every(({ privilege, or = privilege }) => hasAnywhere(privilege) || hasAnywhere(or))

/** The permissions that a plan lists even if PVE refused one of its readings. */
export const permissionsBeforeReading = (book: Declared, input: unknown): Permission[] =>
  requiredPrivileges(book).flatMap((rule) => (rule.beforeReading ? onItsPath(rule, input) : []))

/** All permissions that a plan needs, in the order of their declaration. */
export const permissionsForPlan = ({ permissions }: Declared, input: unknown, readings: Json): Permission[] =>
  permissions.flatMap((rule) => (typeof rule === 'function' ? rule(input, readings) : onItsPath(rule, input)))

const onItsPath = ({ privilege, or, on }: RequiredPrivilege<unknown>, input: unknown): Permission[] =>
  on === undefined ? [] : [{ path: typeof on === 'string' ? on : on(input), privilege, ...(or && { or }) }]
