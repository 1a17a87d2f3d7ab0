import { expect, test, vi } from 'vitest'
import { readerAccountCreationSteps, runAccountSteps } from './reader-account.ts'

test('the role of an earlier set-up gets the permission for journals, and keeps its others', async () => {
  const call = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new Error("role 'StewardReader' already exists"))
  const { results } = await runAccountSteps(readerAccountCreationSteps('reading').slice(0, 1), { call } as never)
  expect(results).toMatchObject([{ outcome: 'already-there' }])
  expect(call).toHaveBeenLastCalledWith('roleUpdate', { roleid: 'StewardReader', privs: ['Sys.Syslog'], append: true })
})
