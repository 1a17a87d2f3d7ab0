import type { DatacenterSetting } from '@steward/pve-format'
import * as z from 'zod'
import type { FieldOptions } from '../form/field-types.ts'
import { choice, number, text } from '../form/fields.ts'
import { refinementError } from '../form/form.ts'
import { say } from '../say.ts'

const about = (name: DatacenterSetting, unset = ''): FieldOptions => ({
  label: `datacenter.${name}`,
  current: (settings) => settings[name] ?? unset,
})

/** One of PVE's codes, in any case. */
function code(name: 'keyboard' | 'language', list: string) {
  const codes = list.split(' ')
  return text({
    ...about(name),
    help: `datacenter.${name}-help`,
    rule: say(`datacenter.${name}-help`),
    pattern: new RegExp(`^(${codes.join('|')})$`),
    expand: (typed) => ({ [name]: codes.find((known) => known.toLowerCase() === typed.toLowerCase()) ?? typed }),
  }).nullish()
}

const matching = (name: 'emailFrom' | 'httpProxy' | 'macPrefix' | 'migrationNetwork', pattern: RegExp) =>
  text({
    ...about(name),
    max: 250,
    pattern,
    help: `datacenter.${name}-help`,
    rule: say(`datacenter.${name}-help`),
  }).nullish()

const limit = (name: DatacenterSetting) =>
  number({ ...about(name), help: 'datacenter.limit-help', min: 0, max: 1_000_000_000, unit: 'KiB/s' }).nullish()

const Network = z.union([z.cidrv4(), z.cidrv6()]).nullish()

/** pve-cluster: src/PVE/DataCenterConfig.pm */
export const DatacenterInput = z
  .object({
    keyboard: code(
      'keyboard',
      'da de de-ch en-gb en-us es fi fr fr-be fr-ca fr-ch hu is it ja lt mk nl no pl pt pt-br sl sv tr',
    ),
    language: code(
      'language',
      'ar ca da de en es eu fa fr he hr it ja ka kr nb nl nn pl pt_BR ru sl sv tr ukr zh_CN zh_TW',
    ),
    console: choice(
      (['default', 'html5', 'xtermjs', 'vv'] as const).map((value) => ({
        value,
        label: `datacenter.console-${value}`,
      })),
      about('console', 'default'),
    ).optional(),
    emailFrom: matching('emailFrom', /^[\w+~-]+(\.[\w+~-]+)*@[A-Za-z\d-]+(\.[A-Za-z\d-]+)*$/),
    // Without a user and password, which would be stored with the run.
    httpProxy: matching('httpProxy', /^http:\/\/([\w.-]+|\[[\dA-Fa-f:]+\])(:\d{1,5})?\/?$/),
    maxWorkers: number({ ...about('maxWorkers'), min: 1, max: 1000 }).nullish(),
    macPrefix: matching('macPrefix', /^[\dA-Fa-f][02468ACEace](:[\dA-Fa-f]{2}){0,2}:?$/),
    lowerVmid: number({ ...about('lowerVmid'), min: 100, max: 999_999_999 }).nullish(),
    upperVmid: number({ ...about('upperVmid'), min: 101, max: 1_000_000_000 }).nullish(),
    migrationType: choice(
      (['secure', 'insecure'] as const).map((value) => ({ value, label: `datacenter.migrationType-${value}` })),
      about('migrationType', 'secure'),
    ).optional(),
    migrationNetwork: matching('migrationNetwork', /^\S+$/),
    shutdownPolicy: choice(
      (['conditional', 'migrate', 'failover', 'freeze'] as const).map((value) => ({
        value,
        label: `datacenter.shutdownPolicy-${value}`,
      })),
      about('shutdownPolicy', 'conditional'),
    ).optional(),
    scheduler: choice(
      (['basic', 'static', 'dynamic'] as const).map((value) => ({ value, label: `datacenter.scheduler-${value}` })),
      about('scheduler', 'basic'),
    ).optional(),
    defaultLimit: limit('defaultLimit'),
    migrationLimit: limit('migrationLimit'),
    restoreLimit: limit('restoreLimit'),
    cloneLimit: limit('cloneLimit'),
    moveLimit: limit('moveLimit'),
  } satisfies Record<DatacenterSetting, z.ZodType>)
  .refine(
    ({ migrationNetwork }) => Network.safeParse(migrationNetwork).success,
    refinementError(say('datacenter.migrationNetwork-help'), 'migrationNetwork'),
  )
export type DatacenterInput = z.infer<typeof DatacenterInput>
