import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { scenarios } from '../scenarios/index.ts'
import { Simulator } from '../simulator.ts'
import { pveVersions } from './pve-versions.ts'
import { readWorldFile } from './world-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'world-file-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const nodes = [{ name: 'pve1' }]
const envelope = { format: 'steward-world', version: '1.0', pve: '9.2' }

function read(content: unknown, { name = 'My World.json', taken = ['healthy'] } = {}) {
  const path = join(folder, name)
  writeFileSync(path, typeof content === 'string' || Buffer.isBuffer(content) ? content : JSON.stringify(content))
  const warnings: string[] = []
  const world = readWorldFile(path, { taken, warn: (text) => warnings.push(text.replace(`"${path}": `, '')) })
  return { world, warnings }
}

/** The error lines for a world file with this content, without the file name. */
function complaints(content: unknown): string[] {
  try {
    read(content)
  } catch (error) {
    return String(error)
      .split('\n')
      .map((line) => line.replace(/^.*\.json" /, '').trim())
  }
  return []
}
const wrong = (world: object) => complaints({ ...envelope, world }).slice(1)

describe('a world file', () => {
  it.each(Object.entries(scenarios))('can express everything in the scenario %s', (_, scenario) => {
    const description = scenario({ pve: '9.2', guests: 20 })
    const { world, warnings } = read({ ...envelope, world: description })
    expect(warnings).toEqual([])
    expect(world.description).toEqual(JSON.parse(JSON.stringify(description)))
  })

  it('matches the example in the manual', async () => {
    const manual = readFileSync(new URL('../../../../docs/world-file.md', import.meta.url), 'utf8')
    const { world: given, warnings } = read(/```json\n([^]*?)```/.exec(manual)?.[1] ?? '')
    expect(warnings).toEqual([])
    const simulator = new Simulator({ scenario: given.name, given, pve: '9.2', speed: 1, port: 0, controlPort: 0 })
    const started = await simulator.start()
    expect(started).toMatchObject({ scenario: 'my-world', pve: given.pve, isCluster: true })
    expect([...simulator.world.guests.values()].map(({ config }) => config.name ?? config.hostname)).toEqual([
      'mail',
      'dns',
    ])
    // Changes to another scenario and back.
    expect(simulator.scenarios.slice(0, 2)).toEqual(['my-world', 'home-lab'])
    expect(await simulator.change('healthy')).toMatchObject({ scenario: 'healthy', pve: '9.2' })
    expect(await simulator.change('my-world')).toMatchObject({ scenario: 'my-world' })
    expect(simulator.world.guests.size).toBe(2)
    simulator.stop()
  })

  it('may come from another system or a later release', () => {
    const later = { ...envelope, version: '1.7', colour: 'red', world: { nodes: [{ name: 'pve1', moon: 3 }] } }
    const { world, warnings } = read(`\ufeff${JSON.stringify(later, null, 2).replaceAll('\n', '\r\n')}`)
    expect(world.description).toEqual({ nodes })
    expect(warnings).toEqual([
      'colour: is not known to this release and was left out',
      'nodes[0].moon: is not known to this release and was left out',
    ])
  })

  it('has the name of its file, but never that of a scenario', () => {
    const named = (name: string) => read({ ...envelope, world: { nodes } }, { name }).world.name
    expect(named('Büro 2026-12.json')).toBe('b-ro-2026-12')
    expect(named('healthy.json')).toBe('healthy-file')
    expect(named('集群.json')).toBe('world-file')
    expect(named(`${'a'.repeat(90)}.json`)).toMatch(/^a{34}$/)
  })

  it('is simulated as the closest version of PVE', () => {
    const played = (pve: string) => read({ ...envelope, pve, world: { nodes } })
    expect(played(`${pveVersions[0]}.3`)).toMatchObject({ world: { pve: pveVersions[0] }, warnings: [] })
    expect(played('8.0.2')).toMatchObject({ world: { pve: '8.4' }, warnings: ['pve: 8.0.2 is played as 8.4'] })
    expect(complaints({ ...envelope, pve: '7.4', world: { nodes } })[0]).toMatch(/7\.4 cannot be simulated/)
  })
})

describe('an invalid file', () => {
  it('reports each error with its location', () => {
    const world = {
      nodes: [{ name: 'pve1', memory: '32G' }, { name: 'pve 2' }, {}],
      guests: [
        { vmid: 101, node: 'pve1', config: { onboot: true } },
        { vmid: 5, node: 'pve1', run: '\u001b[31m' },
      ],
    }
    const [first, second, third, fourth, fifth, sixth] = wrong(world)
    expect([first, second, third, fourth, fifth]).toEqual([
      'nodes[0].memory: takes a number, not "32G"',
      'nodes[1].name: takes a host name without dots, not "pve 2"',
      'nodes[2].name: is missing',
      'guests[0].config.onboot: takes text in quotes or a number, not true',
      'guests[1].vmid: takes a number from 100 up, not 5',
    ])
    expect(sixth).toMatch(/^guests\[1\]\.run: takes "stopped", .*, not "\\u001b\[31m"$/)
  })

  it('reports references to missing objects', () => {
    const world = {
      nodes: [{ name: 'pve1' }, { name: 'pve1' }],
      gone: { storages: ['old'] },
      guests: [
        { vmid: 101, node: 'pve9', config: { scsi0: 'old:vm-101-disk-0,size=1G', sata0: 'nas:7/vm.raw,size=1G' } },
        { vmid: 101, node: 'pve1', config: { scsi0: '/dev/disk/by-id/usb-0:0,size=1G', ide2: 'none,media=cdrom' } },
      ],
      ha: { resources: [{ sid: 'vm:999' }] },
      access: { pools: [{ poolid: 'team', guests: [102] }] },
    }
    expect(wrong(world)).toEqual([
      'nodes[1].name: "pve1" is already that of nodes[0]',
      'guests[1].vmid: 101 is already that of guests[0]',
      'guests[0].node: there is no node "pve9"',
      'guests[0].config.sata0: there is no storage "nas"',
      'ha.resources[0].sid: there is no guest 999',
      'access.pools[0].guests[0]: there is no guest 102',
    ])
  })

  it('reports a file of another kind', () => {
    expect(complaints('{\n  "format": steward }')[0]).toMatch(/^is not valid JSON: .*steward/)
    expect(complaints('{\n  "format": "a" "b" }')[0]).toMatch(/^is not valid JSON: .*line 2 column 17/)
    expect(complaints('{"format":')[0]).toMatch(/^is not valid JSON: .*end/)
    expect(complaints(Buffer.from([0xff, 0xfe, 0x7b, 0x00]))[0]).toMatch(/^is no text in UTF-8/)
    expect(complaints({ hello: 1 })).toContain('format: is missing')
    expect(complaints([])).toContain('takes an object { … }, not a list')
    expect(complaints({ ...envelope, version: '2.0', world: { nodes } })[0]).toMatch(/reads 1\.x: use a newer one/)
  })

  it('reports at most twenty errors', () => {
    const many = Array.from({ length: 50 }, () => ({ vmid: 101 }))
    expect(wrong({ nodes, guests: many })).toHaveLength(21)
  })
})
