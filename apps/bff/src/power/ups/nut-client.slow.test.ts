import { findProgram } from '@steward/testing/find-program'
import { expect, onTestFinished, test } from 'vitest'
import { pollInRealTime } from '../../testing/steward.ts'
import { probeNutServer } from './nut-client.ts'
import { startNutServer } from './testing/nut-server.ts'

const upsd = findProgram('upsd')
if (upsd === null && (process.env['STEWARD_REQUIRE'] ?? '').split(',').includes('nut'))
  throw new Error('there is no NUT server, and STEWARD_REQUIRE wants one: node tools/find-nut.ts')

test.skipIf(upsd === null)(
  'a real NUT server is read through a power cut, and after it has lost its driver',
  async () => {
    const device = {
      'device.mfr': 'Acme',
      'device.model': 'Rack 1500',
      'battery.charge': '100',
      'battery.runtime': '1440',
      'battery.runtime.low': '120',
    }
    const nut = await startNutServer({ ...device, 'ups.status': 'OL' })
    onTestFinished(() => nut.stop())
    const probe = (name: string | null = null) => probeNutServer({ host: '127.0.0.1', port: nut.port }, name)
    const until = (what: string, isReached: (found: Awaited<ReturnType<typeof probe>>) => boolean) =>
      pollInRealTime(() => probe().then((found) => isReached(found) && found), what)

    expect(await until('mains power', ({ reading }) => reading?.untilLowSec === 1320)).toMatchObject({
      names: ['rack'],
      reading: { source: 'mains', model: 'Acme Rack 1500', chargePercent: 100, isLow: false },
    })
    expect((await probe('other')).failure).toBe('unknown-ups')
    nut.set({ ...device, 'battery.charge': '8', 'battery.runtime': '90', 'ups.status': 'OB DISCHRG LB' })
    expect((await until('the battery', ({ reading }) => reading?.source === 'battery')).reading).toMatchObject({
      isLow: true,
      untilLowSec: 0,
    })
    nut.stopDriver()
    expect(await until('the loss of the driver', ({ failure }) => failure !== null)).toMatchObject({
      failure: 'stale',
      reading: null,
    })
    nut.stop()
    await until('silence', ({ failure }) => failure === 'no-answer')
  },
)
