import { expect, test } from 'vitest'
import { loadHistoryStrings } from '../messages/index.ts'
import { loadStartupStrings } from '../messages/load-strings.ts'
import { describeUptime } from './describe-uptime.ts'

const now = 1_800_000_000

test('availability is shown as a percentage after an hour, and as a start time before that', async () => {
  const t = await loadStartupStrings('en')
  await loadHistoryStrings('en')
  const say = (upSec: number, downSec: number) =>
    describeUptime(
      {
        spans: [{ from: now - upSec - downSec, to: now, is: 'up' }],
        upSec,
        downSec,
        unknownSec: 0,
        stops: 1,
        pauses: 1,
      },
      { kind: 'node', t, locale: 'en', now },
    ).join(' · ')
  expect(say(107, 13)).toMatch(/^recorded since .+ · 1 stop · 1 pause · not running for 13/)
  expect(say(3600, 0)).toMatch(/^online 100\u00a0% of the time/)
})
