import { renderHook } from '@testing-library/react'
import { expect, test } from 'vitest'
import { ApiError } from '../api/index.ts'
import { loadPageStrings, loadStartupStrings, LocaleProvider } from '../messages/index.ts'
import { guestAuditPermission, PveQueryBoundary } from './PveQueryBoundary.tsx'

test.each([
  ['Permission check failed (/vms/102, VM.Config.Options)', 'VM.Config.Options'],
  ['Permission check failed (/vms/102, VM.Backup|VM.Audit)', 'VM.Audit'],
  ['Permission check failed', 'VM.Audit'],
])('after "%s" the page asks for %s', async (message, privilege) => {
  const first = { locale: 'en', t: await loadStartupStrings('en') } as const
  await loadPageStrings('en')
  const query = { error: new ApiError('pve-refused', 'GET /x', { message } as never) } as never
  const { result, unmount } = renderHook(
    () => PveQueryBoundary({ query, right: guestAuditPermission('102'), children: () => null }),
    { wrapper: ({ children }) => <LocaleProvider first={first}>{children}</LocaleProvider> },
  )
  expect(result.current).toMatchObject({ props: { right: { path: '/vms/102', privilege } } })
  unmount()
})
