import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatNutAddress, parseNutAddress } from './nut-client.ts'
import { NutError, parseList, toReading } from './nut-protocol.ts'

const response = (values: Record<string, string>) =>
  [
    'BEGIN LIST VAR ups',
    ...Object.entries(values).map(([key, value]) => `VAR ups ${key} "${value}"`),
    'END LIST VAR ups',
    '',
  ].join('\n')
const read = (values: Record<string, string>) => toReading(parseList(response(values)) ?? [])

test('reads a UPS with its escapes, also with the line ends of Windows', () => {
  const text = response({
    'ups.status': 'OB DISCHRG',
    'device.mfr': 'EATON',
    'device.model': String.raw`3S \"850\"`,
    'battery.charge': '80',
    'battery.charge.low': '20',
    'battery.runtime': '1200.0',
    'battery.runtime.low': '120',
  })
  for (const spelling of [text, text.replaceAll('\n', '\r\n')])
    expect(toReading(parseList(spelling) ?? [])).toMatchObject({
      source: 'battery',
      model: 'EATON 3S "850"',
      runtimeSec: 1200,
      untilLowSec: 900,
    })
})

test.each([
  ['OL CHRG', 'mains'],
  ['OL DISCHRG', 'mains'],
  ['ALARM OL RB NEW', 'mains'],
  ['OB CAL LB', 'calibration'],
  ['FSD OB LB', 'battery'],
])('the status %s means %s', (status, source) => expect(read({ 'ups.status': status }).source).toBe(source))

test.each([
  ['OL BYPASS', 'bypass'],
  ['OL OFF', 'off'],
  ['ALARM OL OVER', 'overload'],
  ['OL CHRG', undefined],
])('the status %s has the gap %s', (status, gap) => expect(read({ 'ups.status': status }).gap).toBe(gap))

test('a UPS that only says that it is off has that gap, but no power source', () => {
  expect(() => read({ 'ups.status': 'OFF' })).toThrow(expect.objectContaining({ reason: 'no-status', gap: 'off' }))
})

test.each(['', 'OL OB', 'WAIT', 'ob'])('the status "%s" names no power source', (status) =>
  expect(() => read({ 'ups.status': status })).toThrow('no-status'),
)

test('a value outside its range is not known', () => {
  const values = { 'ups.status': 'OL', 'battery.charge': '255', 'battery.runtime': '-1', 'ups.load': 'NaN' }
  expect(read(values)).toMatchObject({ chargePercent: null, runtimeSec: null, untilLowSec: null, loadPercent: null })
})

test.each([
  ['ERR DATA-STALE\n', 'stale'],
  ['ERR DRIVER-NOT-CONNECTED\n', 'stale'],
  ['ERR UNKNOWN-UPS\n', 'unknown-ups'],
  ['HTTP/1.1 400 Bad Request\r\n', 'not-nut'],
])('%j fails with %s', (text, reason) => expect(() => parseList(text)).toThrow(reason))

test('no part of a response counts as all of it', () => {
  const text = response({ 'ups.status': 'OL', 'ups.id': 'END' })
  for (let length = 0; length < text.length; length += 1) expect(parseList(text.slice(0, length))).toBeNull()
})

test('any text gives a reading within its ranges, or a known failure', async () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom(
      '"',
      '\\',
      '\n',
      ' ',
      'OB',
      'OL',
      'END',
      '1e9',
      '7',
      '\nVAR u battery.runtime ',
      '\nVAR u battery.charge ',
    ),
  )
  const property = fc.property(fc.array(piece), (pieces) => {
    try {
      const reading = toReading(parseList(`BEGIN\nVAR u ups.status OB\n${pieces.join('')}\nEND\n`) ?? [])
      return (reading.chargePercent ?? 0) <= 100 && (reading.untilLowSec ?? 0) >= 0
    } catch (error) {
      return error instanceof NutError
    }
  })
  await fc.assert(property, { seed: 1, numRuns: 300 })
})

test.each([
  [' 192.168.1.5 ', '192.168.1.5', null],
  ['１９２.１６８.１.５：3493', '192.168.1.5', null],
  ['ups@NAS.home.arpa:3494', 'nas.home.arpa:3494', 'ups'],
  ['fd00::5', 'fd00::5', null],
  ['[fd00::5]:1', '[fd00::5]:1', null],
])('the address %j is %s', (typed, address, name) => {
  const parsed = parseNutAddress(typed)
  expect([formatNutAddress(parsed), parsed.name]).toEqual([address, name])
})

test.each(['', 'http://nas', 'nas:0', 'nas:99999', 'a b', 'ups\nFSD ups@nas', 'nas/ups'])(
  'the address %j is refused',
  (typed) => expect(() => parseNutAddress(typed)).toThrow('host:port'),
)
