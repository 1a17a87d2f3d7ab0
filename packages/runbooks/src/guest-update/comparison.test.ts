import { expect, test } from 'vitest'
import { baselineOf, compareWithBaseline, describeBaseline, type Circumstances } from './health.ts'
import { parseGuestHealth } from './script/parse-health.ts'

type Sections = Record<string, string>
function sample(sections: Sections) {
  const body = Object.entries(sections).map(([name, text]) => `@${name}\n${text.replaceAll(/^/gm, '|')}`)
  return { health: parseGuestHealth(`@steward health\n${body.join('\n')}\n@end`), page: null }
}
const address = (text: string, flags = '', device = 'eth0') =>
  `2: ${device} inet${text.includes(':') ? '6' : ''} ${text}/24 scope global ${flags}`
const unit = (state: string, file = 'enabled') => `Id=app.service\nActiveState=${state}\nUnitFileState=${file}`
const oldScript = { systemd: unit('active'), ports: '00000000:0050' }
const usual = { ...oldScript, web: '80 200', addresses: address('10.0.0.5'), routes: 'default via 10.0.0.1 dev eth0' }
const besides = (line: string) => ({ addresses: `${usual.addresses}\n${line}` })
const lease = (text: string) => ({ addresses: address(text, 'dynamic') })
const moved = { addresses: address('10.0.0.9') }
const byHand = { systemd: unit('active', 'disabled') }
const gone = { systemd: '', ports: '' }
const booted = { hasBooted: true }
const docker = (name: string, health = '', restart = 'always') => ({
  docker: `/${name} running false ${health} restart=${restart}`,
})
const task = (id: string) => docker(`db.1.${id.repeat(25)}`, '', 'no')
const temporary = (text: string) => besides(address(text, 'temporary dynamic'))

test.each<[string, string, before: Sections, after: Sections, Circumstances?]>([
  ['a page answers 500', 'broken HTTP :80 (200 → 500)', {}, { web: '80 500' }],
  ['it answered 500 before', 'works', { web: '80 500' }, { web: '80 500' }],
  ['a proxy answers 502', 'unknown HTTP :80 (200 → 502)', {}, { web: '80 502' }],
  ['a page answers 404', 'unknown HTTP :80 (200 → 404)', {}, { web: '80 404' }],
  ['a page redirects', 'works', {}, { web: '80 302' }],
  ['a page is silent', 'unknown HTTP :80', {}, { web: '' }],
  ['the address changes', 'broken 10.0.0.5', {}, moved],
  ['it changes as configured in PVE', 'works', {}, moved, { configured: ['10.0.0.9'] }],
  ['the default route is gone', 'broken default via 10.0.0.1', {}, { routes: '' }],
  ['DHCP gives another address', 'works', lease('10.0.0.5'), lease('10.0.0.9')],
  ['udhcpc gives another address', 'works', { dhcp: '' }, { ...moved, dhcp: '' }],
  ['DHCP gives none', 'unknown IPv4 default via 10.0.0.1', lease('10.0.0.5'), { addresses: '', routes: '' }],
  ['a temporary IPv6 address changes', 'works', temporary('fd00::1'), temporary('fd00::2')],
  ['a floating address moves away', 'works', besides(address('10.0.0.53')), {}],
  ['a bridge of Docker is gone', 'works', besides(address('172.18.0.1', '', 'br-1f')), {}],
  ['a Docker container is starting', 'unknown Docker db', docker('db', 'healthy'), docker('db', 'starting')],
  ['a Swarm task has a new name', 'works', task('a'), task('b')],
  ['a Swarm task is gone', 'broken Docker db', task('a'), { docker: '' }, booted],
  ['a boot does not restart a container', 'unknown Docker db', docker('db', '', 'no'), { docker: '' }, booted],
  ['a boot does not start a disabled service', 'unknown app.service TCP 80', byHand, gone, booted],
  ['that service is gone without a boot', 'broken app.service TCP 80', byHand, gone],
  [
    'a service fails',
    'broken app.service cannot open db',
    {},
    { systemd: unit('failed'), errors: 'app.service cannot open db\napp.service bye\nother.service error' },
  ],
])('if %s, the verdict is: %s', (_, expected, before, after, circumstances) => {
  const first = sample({ ...usual, ...before })
  const verdict = compareWithBaseline(baselineOf(first, first), sample({ ...usual, ...after }), circumstances)
  expect(Object.values(verdict).flat().join(' ')).toBe(expected)
})

test.each([
  [usual, 'app.service, TCP 80, HTTP :80, 10.0.0.5, default via 10.0.0.1'],
  [oldScript, 'app.service, TCP 80'],
])('a check names only what the script has reported (%#)', (sections, names) => {
  const before = baselineOf(sample(sections), sample(sections))
  expect([describeBaseline(before), compareWithBaseline(before, sample(sections)).kind]).toEqual([names, 'works'])
})
