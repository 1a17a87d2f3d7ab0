import { expect, test } from 'vitest'
import { readerAccountCreationSteps } from '../clusters/connections/reader-account.ts'
import { boardTokenCreationSteps } from '../boards/account.ts'
import { createRoleSteps, createTokenStep, editedRole, grantStep } from './limited-token.ts'

const spec = { token: 'ann@pve!job', comment: '', roles: { Power: ['VM.PowerMgmt'] }, grants: [] }
const grants = [true, false].map((propagate) => grantStep({ path: '/', role: 'Power', propagate }, spec.token))

test.each([
  ['a schedule', [createTokenStep(spec), ...createRoleSteps(spec, new Map()), ...grants]],
  ['a board', boardTokenCreationSteps('board', ['101'])],
  ['the reading account', readerAccountCreationSteps('reading')],
])('the token of %s has separate privileges, and gets what its plan shows', async (_, steps) => {
  for (const { planned, run } of steps) {
    const sent: Record<string, string> = {}
    async function call(_name: string, args: object) {
      for (const [key, value] of Object.entries(args)) sent[key] = String(typeof value === 'boolean' ? +value : value)
      return { data: [] }
    }
    await run({ call } as never)
    expect(sent).toMatchObject({ ...planned.parameters, ...(planned.purpose === 'create-token' && { privsep: '1' }) })
  }
})

test.each([
  [['VM.PowerMgmt'], null],
  [['VM.PowerMgmt', 'VM.Allocate'], 'Power'],
  [['VM.Allocate'], 'Power'],
])('if the role has %j in PVE, the edited role is %s', (privileges, expected) => {
  expect(editedRole(spec, new Map([['Power', new Set(privileges)]]))).toBe(expected)
})
