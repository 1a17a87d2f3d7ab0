import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Ajv } from 'ajv'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'

const root = join(import.meta.dirname, '../..')
const read = (file: string) => readFileSync(join(root, file), 'utf8')
const { version }: { version: string } = JSON.parse(read('package.json'))

/** Validates a file against a JSON schema, and returns the errors. */
function check(file: string, schemaFile: string): unknown[] {
  // Python uses a different syntax for named groups.
  const schema = JSON.parse(read(`deploy/schemas/${schemaFile}`).replaceAll('(?P<', '(?<'))
  delete schema.$schema
  const ajv = new Ajv({ strict: false, validateFormats: false, allErrors: true })
  const validate = ajv.compile(schema)
  validate(parse(read(file)))
  return (validate.errors ?? []).map(({ instancePath, message }) => `${instancePath} ${message}`)
}

test.each(['docker-compose.yml', 'deploy/truenas/steward.yaml'])('%s is a valid compose file', (file) => {
  expect(check(file, 'compose-spec/compose-spec.json')).toEqual([])
})

describe('the app for Home Assistant', () => {
  const folder = 'deploy/home-assistant/steward'
  const config: Record<string, unknown> = parse(read(`${folder}/config.yaml`))

  test('has a valid configuration, without values that are the default', () => {
    const schemaFile = 'home-assistant-app/config.schema.json'
    expect(check(`${folder}/config.yaml`, schemaFile)).toEqual([])
    const { properties }: { properties: Record<string, { default?: unknown }> } = JSON.parse(
      read(`deploy/schemas/${schemaFile}`),
    )
    expect(Object.keys(config).filter((name) => properties[name]?.default === config[name])).toEqual([])
  })

  test('has all that Home Assistant requires, and an address that it can open', () => {
    for (const name of ['name', 'version', 'slug', 'description', 'arch']) expect(config).toHaveProperty(name)
    expect(config['version']).toBe(version)
    const port = /^https:\/\/\[HOST\]:\[PORT:(\d+)\]$/.exec(String(config['webui']))?.[1]
    expect(config['ports']).toEqual({ [`${port}/tcp`]: Number(port) })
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
