import { expect, test } from 'vitest'
import { seededRandom, type SeededRandom } from '../../changes/runs/testing/promises/draw.ts'
import { drawMoves, runTrial, type Move } from './trial.ts'

const only = process.env['STEWARD_TRUTH']?.split(',').map(Number)
const firstSeed = Number(process.env['STEWARD_FIRST_TRUTH'] ?? 1)
const minutes = Number(process.env['STEWARD_TRUTH_MINUTES'] ?? 0)

/** Makes these choices in turn, and then always the first. */
const choosing = (...choices: unknown[]): SeededRandom => ({
  one: (values) => (choices.length > 0 ? choices.shift() : values[0]) as never,
  chance: () => false,
})

test.each<[string, Move[], unknown[]]>([
  ['a damaged backup is not restored over its guest', [{ fault: 'backup is damaged' }, { change: 'restore' }], [102]],
  ['a dead storage takes down its guests', [{ fault: 'storage goes offline' }, 'restart'], ['local-lvm']],
  [
    'a frozen VM stays a problem until it is repaired',
    [{ fault: 'QEMU freezes' }, { change: 'start' }, { change: 'offered repair' }],
    [105, 102],
  ],
  [
    'guests that run without a network or a system are outages',
    [{ fault: 'VLAN is not carried' }, { change: 'offered repair' }, { fault: 'system does not boot' }],
    [102],
  ],
  [
    'a VPN’s route and emergency mode are outages',
    [{ fault: 'VPN takes the subnet' }, { fault: 'boot ends in emergency mode' }],
    [102],
  ],
  [
    'a slow node and a planned reboot send nothing, and each of two outages is told from its beginning to its end',
    [{ fault: 'node is slow' }, { change: 'node reboot' }, { fault: 'node loses power twice' }],
    ['beech', 'chestnut', 'beech'],
  ],
  ['a job that succeeds does not hide one that fails', [{ fault: 'job fails' }], ['offsite']],
  [
    'a dead service is an outage everywhere',
    [{ fault: 'service crashes' }, 'restart', { change: 'offered repair' }],
    [],
  ],
  [
    'a network change does not make HA reset another node',
    [{ fault: 'node loses power' }, { change: 'network change' }],
    ['chestnut', 'ash', { bridge_ports: '' }],
  ],
])('%s', { timeout: 300_000 }, async (_, moves, choices) => {
  const { story, violations } = await runTrial(moves, choosing(...choices))
  expect(violations, story.join(' → ')).toEqual([])
})

test('random faults are reported, and random changes do no harm', { timeout: (minutes + 10) * 60_000 }, async () => {
  const endMs = Date.now() + minutes * 60_000
  const found = []
  for (let index = 0; index < (only?.length ?? 2) || Date.now() < endMs; index += 1) {
    const seed = only?.[index] ?? firstSeed + index
    const random = await seededRandom(seed)
    const { story, violations } = await runTrial(drawMoves(random), random)
    const line = `${seed}: ${[...story, ...violations.map((text) => `WRONG: ${text}`)].join(' → ')}`
    if (violations.length > 0) found.push(line)
    // oxlint-disable-next-line no-console -- shows the progress of a long search
    if (minutes > 0 || only) console.log(line)
  }
  expect(found).toEqual([])
})
