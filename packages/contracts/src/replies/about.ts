import { z } from 'zod'

export const Installation = z.object({
  kind: z.enum(['clone', 'debian', 'lxc', 'container', 'home-assistant', 'npm', 'archive']),
  update: z
    .array(z.string())
    .describe(
      'The commands that update this installation. `back` has those that downgrade it to the previous release, ' +
        'with the data from before the update.',
    ),
  back: z.array(z.string()),
  listen: z
    .object({ file: z.string().nullable(), line: z.string() })
    .nullable()
    .describe(
      'How to make Steward reachable from other devices: a start command, or a line for its settings file. null ' +
        'if it always is.',
    ),
})
export type Installation = z.infer<typeof Installation>

export const ReleaseFeed = z
  .object({
    isOn: z.boolean(),
    url: z.string().describe('`…/releases/latest` of GitHub, Gitea or Forgejo.'),
    isPrivate: z.boolean().describe('Whether the URL may point to a private address.'),
  })
  .describe('Where Steward checks for newer versions. No request is sent until an administrator enables the check.')
export type ReleaseFeed = z.infer<typeof ReleaseFeed>

export const Release = z.object({ version: z.string(), url: z.string().nullable(), publishedAt: z.number().nullable() })
export type Release = z.infer<typeof Release>

export const ReleaseCheck = ReleaseFeed.extend({
  askedAt: z.number().nullable().describe('When the feed was last requested; null if never.'),
  newest: Release.nullable(),
  isNewer: z.boolean(),
  trouble: z
    .object({ answer: z.string().nullable(), isPrivate: z.boolean().exactOptional() })
    .nullable()
    .describe("Why the check failed. `answer` is the server's response, or null if the response was not a release."),
})
export type ReleaseCheck = z.infer<typeof ReleaseCheck>

export const AboutInfo = z
  .object({
    version: z.string(),
    build: z
      .string()
      .nullable()
      .describe('Distinguishes builds of the same version, as in package names: `VERSION+BUILD`. null: unknown.'),
    committedAt: z.number().nullable().describe('When the last commit of this version was made; null if unknown.'),
    installation: Installation,
    node: z.string(),
    startedAt: z.number(),
    cpu: z.number().describe('CPU usage since the last sample; 1 is one full core.'),
    memoryBytes: z.number(),
    databaseBytes: z.number(),
    freeBytes: z.number().describe('Free space on the disk that holds the data directory.'),
    dataDir: z.string(),
    restore: z
      .string()
      .describe(
        'The command that restores a backup in this installation, without the file name. Empty if there is none.',
      ),
    releases: ReleaseCheck,
  })
  .describe("Steward's own version, resource usage and settings.")
export type AboutInfo = z.infer<typeof AboutInfo>

export const OwnBackup = z
  .object({
    id: z.string(),
    bytes: z.number(),
    isComplete: z.boolean().describe('It holds the SSH key and entered passwords, because root@pam has made it.'),
  })
  .describe("A backup of Steward's data that is ready to be downloaded once.")
export type OwnBackup = z.infer<typeof OwnBackup>
