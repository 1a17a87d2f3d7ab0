import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { normalizeModes } from './packaging/file-modes.ts'
import { readRelease } from './packaging/release.ts'
import { writeProgram } from './program-folder.ts'

/**
 * Makes dist/home-assistant: a repository of apps for Home Assistant with Steward in it, which Home Assistant builds
 * itself. It runs on both of its architectures.
 */
const root = join(import.meta.dirname, '..')
const folder = join(root, 'dist/home-assistant')
const app = join(folder, 'steward')

rmSync(folder, { recursive: true, force: true })
cpSync(join(root, 'deploy/home-assistant'), folder, { recursive: true })
cpSync(join(root, 'apps/web/public/icon-192.png'), join(app, 'icon.png'))
// Home Assistant looks for further apps in all folders but `rootfs`.
writeProgram(join(app, 'rootfs/app'), { architectures: ['x64', 'arm64'] })
const config = join(app, 'config.yaml')
// It updates only when the version is another one. A plus sign may not be in it, because the version names the image.
writeFileSync(config, readFileSync(config, 'utf8').replace(/^version: .*/m, `$&.${readRelease().stamp}`))
normalizeModes(folder)
console.log(folder)
