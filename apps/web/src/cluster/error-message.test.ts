import type { ErrorBody } from '@steward/contracts'
import { expect, onTestFinished, test, vi } from 'vitest'
import { api, setReasonStringsLoader, toApiError } from '../api/index.ts'
import { loadPageStrings, loadStartupStrings } from '../messages/index.ts'
import { formatApiError } from './error-message.ts'

const body: ErrorBody = {
  code: 'bad-input',
  message: '',
  requestId: 'req-1',
  reason: { key: 'field-too-long', params: { name: 'name', max: 60 } },
}

test.each([
  ['en', /^“.?name.?” is too long\. The maximum length is 60\.$/],
  ['zh-CN', /^“.?name.?”过长，最大长度为 60。$/],
] as const)('the first page loads the reason for a refusal and shows it in %s', async (locale, text) => {
  vi.stubGlobal('fetch', async () => Response.json(body, { status: 400 }))
  onTestFinished(() => void vi.unstubAllGlobals())
  const t = await loadStartupStrings(locale)
  setReasonStringsLoader(() => loadPageStrings(locale))
  const error = toApiError(await api.signOut().catch((failure: unknown) => failure))
  expect(formatApiError(error, t)).toMatch(text)
})
