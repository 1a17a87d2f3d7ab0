import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { normalizeModes } from './packaging/file-modes.ts'
import { readRelease } from './packaging/release.ts'
import { writeProgramDirectory } from './program-folder.ts'

/**
 * Builds dist/home-assistant, a Home Assistant app repository that contains Steward. Home Assistant builds the image
 * itself, on either of its architectures.
 */
const root = join(import.meta.dirname, '..')
const folder = join(root, 'dist/home-assistant')
const app = join(folder, 'steward')

rmSync(folder, { recursive: true, force: true })
cpSync(join(root, 'deploy/home-assistant'), folder, { recursive: true })
cpSync(join(root, 'apps/web/public/icon-192.png'), join(app, 'icon.png'))
// Home Assistant searches every directory except `rootfs` for more apps.
writeProgramDirectory(join(app, 'rootfs/app'), { architectures: ['x64', 'arm64'] })
const config = join(app, 'config.yaml')
// Home Assistant only updates when the version changes. The version names the image, so it must not contain a plus
// sign.
writeFileSync(config, readFileSync(config, 'utf8').replace(/^version: .*/m, `$&.${readRelease().stamp}`))
normalizeModes(folder)
console.log(folder)
