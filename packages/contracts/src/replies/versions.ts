import { z } from 'zod'
import { versionKinds } from '../versions.ts'

export const VersionSettings = z
  .record(z.string(), z.string())
  .readonly()
  .describe(
    "Settings by PVE's own names, such as `memory`, or `vmbr0.cidr` for a node's network. An absent key is " +
      'not set.',
  )
export type VersionSettings = z.infer<typeof VersionSettings>

export const SettingChange = z
  .object({ key: z.string(), from: z.string().nullable(), to: z.string().nullable() })
  .describe('One changed setting; null means not set.')
export type SettingChange = z.infer<typeof SettingChange>

export const SettingsVersion = z
  .object({
    id: z.int(),
    at: z.number().describe('When the new settings were first read (Unix seconds).'),
    after: z
      .number()
      .describe('When the previous settings were last read. The change happened between `after` and `at`.'),
    by: z
      .object({ user: z.string(), at: z.number(), run: z.int().nullable() })
      .nullable()
      .describe(
        "Who made the change, if PVE's tasks or Steward's own runs show that. `run` is the ID of Steward's run.",
      ),
    partlyBy: z
      .array(z.object({ user: z.string(), at: z.number(), keys: z.array(z.string()) }))
      .exactOptional()
      .describe(
        "If no single user accounts for the whole change: the users that PVE's log names for some of the settings.",
      ),
    changes: z.array(SettingChange),
  })
  .describe("One change of an object's settings.")
export type SettingsVersion = z.infer<typeof SettingsVersion>

export const SettingsVersions = z.object({
  since: z.number().describe('When the settings were first read.'),
  settings: VersionSettings.describe('The settings as last read.'),
  versions: z.array(SettingsVersion).describe('Newest first.'),
})
export type SettingsVersions = z.infer<typeof SettingsVersions>

export const ObjectVersion = SettingsVersion.extend({
  kind: z.enum(versionKinds),
  subject: z.string(),
  settings: VersionSettings,
}).describe("A change of settings, with the object it belongs to. `settings` are the object's current ones.")
export type ObjectVersion = z.infer<typeof ObjectVersion>

export const VersionList = z
  .object({ versions: z.array(ObjectVersion), more: z.boolean() })
  .describe('One page of changes to settings. `more`: there are older ones.')
export type VersionList = z.infer<typeof VersionList>
