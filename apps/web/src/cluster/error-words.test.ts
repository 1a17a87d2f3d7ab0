import type { ErrorBody } from '@steward/contracts'
import { expect, onTestFinished, test, vi } from 'vitest'
import { api, loadReasonsWith, toApiError } from '../api/index.ts'
import { loadPageTexts, loadTexts } from '../messages/index.ts'
import { errorWords } from './error-words.ts'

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
  const t = await loadTexts(locale)
  loadReasonsWith(() => loadPageTexts(locale))
  const error = toApiError(await api.signOut().catch((failure: unknown) => failure))
  expect(errorWords(error, t)).toMatch(text)
})
