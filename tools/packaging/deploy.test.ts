import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import * as z from 'zod'

const root = join(import.meta.dirname, '../..')
const read = (file: string) => readFileSync(join(root, file), 'utf8')
const { version }: { version: string } = JSON.parse(read('package.json'))

const listOf = (pattern: RegExp) => z.array(z.string().regex(pattern))

/** Only the keys that Steward uses, so that a misspelt one fails. Check a new one with `docker compose config`. */
const ComposeService = z.strictObject({
  image: z.string(),
  build: z.literal('.').optional(),
  profiles: listOf(/^\w+$/).optional(),
  command: z.array(z.string()).optional(),
  environment: z.record(z.string().startsWith('STEWARD_'), z.string()).optional(),
  restart: z.literal('unless-stopped').optional(),
  user: z
    .string()
    .regex(/^\d+:\d+$/)
    .optional(),
  ports: listOf(/^\d+:8088$/).optional(),
  network_mode: z.literal('host').optional(),
  volumes: listOf(/^[\w/-]+:\/data$/).optional(),
  healthcheck: z.strictObject({ test: z.tuple([z.literal('CMD')], z.string()) }).optional(),
  read_only: z.literal(true),
  tmpfs: listOf(/^\/tmp(:exec)?$/),
  cap_drop: z.tuple([z.literal('ALL')]),
  security_opt: z.tuple([z.literal('no-new-privileges:true')]),
  mem_limit: z.string().regex(/^\d+m$/),
})
const ComposeFile = z.strictObject({
  services: z.record(z.string(), ComposeService),
  volumes: z.record(z.string(), z.null()).default({}),
})

test.each(['docker-compose.yml', 'deploy/truenas/steward.yaml'])(
  '%s confines its services and declares its volumes',
  (file) => {
    const { services, volumes } = ComposeFile.parse(parse(read(file)))
    const mounts = Object.values(services).flatMap((service) => service.volumes ?? [])
    expect(mounts.filter((mount) => !mount.startsWith('/'))).toEqual(
      Object.keys(volumes).map((name) => `${name}:/data`),
    )
  },
)

describe('the app for Home Assistant', () => {
  const folder = 'deploy/home-assistant/steward'
  const config: Record<string, unknown> = parse(read(`${folder}/config.yaml`))

  test('has all that Home Assistant requires, an address that it can open, and no privileges', () => {
    expect(config).toEqual({
      name: 'Steward',
      version,
      slug: 'steward',
      description: expect.any(String),
      arch: ['amd64', 'aarch64'],
      ports: { '8088/tcp': 8088 },
      ports_description: { '8088/tcp': expect.any(String) },
      webui: 'https://[HOST]:[PORT:8088]',
      backup: 'cold',
    })
    expect(parse(read('deploy/home-assistant/repository.yaml'))).toHaveProperty('name')
  })

  test('runs on the same base, with the same settings and health check as the container', () => {
    const parts = (file: string) => {
      const text = read(file)
      return [/^FROM (\S+)$/m, /^ENV (?:.*\\\n)*.*$/m, /^HEALTHCHECK (?:.*\\\n)*.*$/m].map(
        (part) => part.exec(text)?.[0],
      )
    }
    expect(parts(`${folder}/Dockerfile`)).toEqual(parts('Dockerfile'))
    for (const [, name = ''] of read(`${folder}/Dockerfile`).matchAll(/^COPY (\S+\.\S+) /gm))
      expect(existsSync(join(root, folder, name))).toBe(true)
  })
})

describe('the apps for Unraid and TrueNAS', () => {
  const template = read('deploy/unraid/steward.xml')
  const truenas = parse(read('deploy/truenas/steward.yaml')).services.steward
  const compose = parse(read('docker-compose.yml')).services.steward

  test('use the image that the compose file makes', () => {
    expect(compose.image).toBe(`\${STEWARD_IMAGE:-steward:${version}}`)
    expect(truenas.image).toBe(`steward:${version}`)
    expect(template).toContain(`<Repository>steward:${version}</Repository>`)
  })

  test('have no more privileges than the container has there', () => {
    const { build, image, volumes, ...rights } = compose
    expect([build, image, volumes]).not.toContain(undefined)
    expect(truenas).toMatchObject(rights)
    const options = '--read-only --tmpfs /tmp --cap-drop ALL --security-opt no-new-privileges --memory 512m'
    expect(template).toContain(`<ExtraParams>--user 99:100 ${options}</ExtraParams>`)
    expect(template).toContain('<Privileged>false</Privileged>')
  })

  test('the template for Unraid has the fields of its form, each with a value', () => {
    const fields = [...template.matchAll(/<Config ([^>]*)>([^<]*)<\/Config>/g)].map(([, names = '', value]) => ({
      ...Object.fromEntries([...names.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, text]) => [name, text])),
      value,
    }))
    const common = { Display: 'always', Required: 'true', Mask: 'false', Description: expect.any(String) }
    const folder = '/mnt/user/appdata/steward'
    expect(fields).toEqual([
      { ...common, Name: 'Port', Type: 'Port', Mode: 'tcp', Target: '8088', Default: '8088', value: '8088' },
      { ...common, Name: 'Data', Type: 'Path', Mode: 'rw', Target: '/data', Default: folder, value: folder },
    ])
  })
})
