import { expect, test } from 'vitest'
import { notificationTranslator } from '../../outbound/notifications/compose.ts'
import { endOfLog } from './problems.ts'

test('a notification ends with the last lines of the log', async () => {
  const log = endOfLog(`Get:1 http://deb.debian.org/debian trixie/main amd64 nginx amd64 1.26.3-3 [609 kB]
Fetched 609 kB in 0s (17.3 MB/s)
(Reading database ... 6967 files and directories currently installed.)
Errors were encountered while processing:
 nginx
E: Sub-process /usr/bin/dpkg returned an error code (1)
`)
  const say = await notificationTranslator('en')
  expect(say('rules:guest-update-failed.detail', { run: 3, packages: 'nginx 1.26.3-3', log })).toMatch(
    /log:\sErrors were .* nginx E: .* error code \(1\)$/,
  )
})

test('a last line that is too long keeps its start', () => {
  expect(endOfLog(`Unpacking\nE: ${'x'.repeat(500)}`)).toBe(`E: ${'x'.repeat(117)}`)
})
