import {
  parseApplicationHealth,
  parseApplicationJob,
  parseApplicationListing,
  parseGuestAttachments,
  parseGuestHealth,
  parseMountedShares,
  parseNodeAttachments,
  parseInstallState,
  parseUpdateCount,
} from '@steward/runbooks'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'

const seeded = { seed: 39, numRuns: 300 }
const digest = 'a'.repeat(64)

const noise = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 30 }),
  fc.string({ unit: fc.constantFrom('\u001b[2J', '\u202e', '\r', '\0', '@', '|', ' ', '(', 'x'.repeat(200)) }),
)
const word = fc.oneof(noise, fc.stringMatching(/^[a-z0-9.-]{1,12}$/))
/** Lines that come close enough to the real ones to reach the inner parsers. */
const line = fc
  .tuple(word, word, word)
  .chain(([a, b, c]) =>
    fc.constantFrom(
      a,
      `Inst ${a} [${b}] (${c} Debian:13/stable [all])`,
      `Remv ${a}`,
      `Upgrading ${a} (${b} -> ${c})`,
      `<solvable name="${a}" edition="${b}">`,
      `Upgrading:\n ${a} x86_64 ${b} ${c}`,
      `${a} ${b}`,
      `ID=${a}\nNAME=${b}`,
      `Id=${a}\nActiveState=active\n`,
      `/${a} running false ${b}`,
    ),
  )
const section = (name: string, lines: readonly string[]) =>
  `@${name}\n${lines.join('\n').replaceAll(/^|(?<=\n)/g, '|')}\n`
const manager = fc.constantFrom('apt', 'dnf', 'zypper', 'apk', 'pacman')
const names = ['system', 'plan', 'held', 'installed', 'security', 'systemd', 'ports', 'docker', 'log', 'kernels']
const body = fc
  .tuple(manager, fc.array(fc.array(line, { maxLength: 2 }), { minLength: names.length, maxLength: names.length }))
  .map(([name, texts]) => {
    const sections = names.map((title, at) => section(title, texts[at] ?? [])).join('')
    return `@manager ${name}\n@digest ${digest}\n@state running\n${sections}`
  })

const stringsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(stringsIn)

test('whatever a guest prints, names are short and all text is printable', async () => {
  let counted = 0
  await fc.assert(
    fc.property(fc.oneof(body, body, noise), (text) => {
      const count = parseUpdateCount(`@steward count\n${text}@end\n`)
      const health = parseGuestHealth(`@steward health\n${text}@end\n`)
      const state = parseInstallState(`@steward state\n${text}@end\n`)
      for (const other of stringsIn([count, health, state])) expect(other).not.toMatch(/[^\P{Cc}\n\t]|\p{Cf}|\p{Cs}/u)
      if (count.kind === 'counted') counted += count.packages.length
      for (const other of stringsIn([health, count.kind === 'counted' ? count : null]))
        expect(other).toMatch(/^[^\n]{0,120}$/)
    }),
    seeded,
  )
  expect(counted).toBeGreaterThan(0)
})

test('a report that is cut off anywhere is unreadable', async () => {
  await fc.assert(
    fc.property(body, fc.nat(), (text, at) => {
      const cut = (verb: string) => {
        const whole = `@steward ${verb}\n${text}@end`
        return whole.slice(0, at % whole.length)
      }
      expect(parseUpdateCount(cut('count'))).toMatchObject({ kind: 'failed', reason: 'unreadable' })
      expect(parseGuestHealth(cut('health'))).toBeNull()
      expect(parseInstallState(cut('state'))).toBeNull()
    }),
    seeded,
  )
})

test('no line of a log changes the result', async () => {
  const forged = fc.constantFrom('@state succeeded', '@end', '@steward state', '\r@reboot no', '\u2028@state none')
  await fc.assert(
    fc.property(fc.array(fc.oneof(forged, noise)), (lines) => {
      const state = parseInstallState(`@steward state\n@state running\n${section('log', lines)}@end\n`)
      expect(state).toMatchObject({ state: 'running', remaining: null, needsReboot: null })
    }),
    seeded,
  )
})

test('long lists and logs are limited', () => {
  const many = (count: number, make: (at: number) => string) => Array.from({ length: count }, (_, at) => make(at))
  const plan = section('plan', [...many(4000, (at) => `Inst p${at} (1 Debian [all])`), 'Remv nginx'])
  const count = parseUpdateCount(`@steward count\n@manager apt\n@digest ${digest}\n${plan}@end`)
  expect(count).toMatchObject({ packages: { length: 3000 }, removals: ['nginx'] })

  const units = many(301, (at) => `Id=s${at}.service\nActiveState=active\n`)
  const ports = many(301, (at) => `00000000:1${String(at).padStart(3, '0')}`)
  const containers = many(301, (at) => `/c${at} running false`)
  const lists = section('systemd', units) + section('ports', ports) + section('docker', containers)
  expect(parseGuestHealth(`@steward health\n${lists}@end`)).toMatchObject({
    units: null,
    ports: null,
    containers: null,
  })

  const lines = many(900, (at) => `${'更新😀'.repeat(20)} ${at}`)
  const log = parseInstallState(`@steward state\n@state running\n${section('log', lines)}@end`)?.log ?? ''
  expect(Buffer.byteLength(log)).toBeLessThanOrEqual(16 * 1024)
  expect(log).toMatch(/ 899$/)
})

test('whatever is printed about mounts and users, parsing ends with printable text', async () => {
  const rows = fc
    .tuple(word, word)
    .chain(([a, b]) =>
      fc.constantFrom(
        a,
        `${a} 1 1`,
        `1 1 0 ${a}`,
        `/${a}\\xff/\\xc2\\x9b rw,rw ${b} ${a}`,
        `/${a} ext4 rw ${b}`,
        `/${a} 1`,
        `41ed 0 0 0 0 1 1 /${a}`,
        `0 =/${a}`,
        `0 /${a}`,
        `read failed ${a}`,
        `P: /${a}\nN: ${b}`,
      ),
    )
  const sections = ['accounts', 'groups', 'processes', 'mounts', 'fstab', 'files', 'devices', 'test', 'shares']
  let parsed = 0
  await fc.assert(
    fc.property(fc.array(rows, { maxLength: 6 }), (lines) => {
      const text = `${sections.map((name) => section(name, lines)).join('')}@end\n`
      const reports = [
        parseGuestAttachments(`@steward access\n${text}`),
        parseMountedShares(`@steward shares\n${text}`),
        parseNodeAttachments(`@steward node\n${text}`, ['/']),
      ]
      parsed += stringsIn(reports).length
      for (const other of stringsIn(reports)) expect(other).not.toMatch(/[^\P{Cc}\t]|\p{Cf}|\p{Cs}/u)
    }),
    seeded,
  )
  expect(parsed).toBeGreaterThan(0)
})

test('whatever Docker prints, parsing ends with printable text', async () => {
  const row = (...values: unknown[]) => JSON.stringify(values)
  const image = `sha256:${digest}`
  const rows = fc
    .tuple(word, word, word)
    .map(([a, b, c]) => [
      row('container', `/${a}`, b, c, 'restarting', a, b, c, a, b, c),
      ...['project', 'service', 'config-hash'].map((name) => row('label', `com.docker.compose.${name}`, a)),
      row('label', 'homepage.href', `http://${b}/${c}`),
      row('mount', `/${a}`, 'volume', b, { c }),
      row('volume', `/${a}`, b, c, a),
      row('root', `/${a}`),
      row('image', c, a, b),
      `data\t/${a}\t/${b}\t.`,
      `/${b} rw ${c} ${a}\\033 /`,
      `${a} ${b}`,
      `${a} 1 ${b} ${image} ${image.replace(/.$/, 'b')} ${c}`,
      c,
    ])
  const sections = ['containers', 'images', 'volumes', 'paths', 'disks', 'logs', 'web', 'services', 'registry', 'log']
  let projects = 0
  await fc.assert(
    fc.property(rows, (lines) => {
      const mounts = section('mounts', ['/ rw ext4 /dev/sda /', ...lines.slice(-4, -3)])
      const text = `@state running\n@free 1 1\n${mounts}${sections.map((name) => section(name, lines)).join('')}@end\n`
      const listing = parseApplicationListing(`@steward apps\n${text}`)
      const { log = '', ...job } = parseApplicationJob(`@steward app-state\n${text}`) ?? {}
      if (listing?.kind === 'listed') projects += listing.projects.length
      const texts = stringsIn([listing, parseApplicationHealth(`@steward app\n${text}`), job, log.split('\n')])
      expect(texts.join(' ')).not.toMatch(/[^\P{Cc}\t]|\p{Cf}|\p{Cs}/u)
    }),
    { ...seeded, numRuns: 100 },
  )
  expect(projects).toBeGreaterThan(0)
})
