import { existsSync } from 'node:fs'
import { join } from 'node:path'

/** Where `tools/find-pulumi.ts` installs Pulumi's PVE provider. At 120 MB, it is too large to be a dependency. */
export const pulumiDirectory = join(import.meta.dirname, '../../../node_modules/.cache/pulumi')

export const hasPulumi = (): boolean => existsSync(join(pulumiDirectory, 'node_modules/@muhlba91/pulumi-proxmoxve'))
