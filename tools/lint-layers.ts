import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'

/**
 * From the bottom up (docs/architecture.md, "Layers"). A feature's folder spans several layers, so the longest name
 * that fits decides. `*` stands for the other files at the top of the directory, `routes` for those of any folder,
 * and `+` for any other folder with a `feature.json`.
 */
const layers: Readonly<Record<string, string>> = {
  'apps/bff/src': `version.ts config.ts installation.ts < runtime < data
    < pve backups/catalog backups/readers backups/results rebuild/installations
    < tokens < clusters health history backups rebuild/saved-settings updates/nodes < users < channel
    < changes updates backups/restore-tests backups/token.ts boards/account.ts boards/tokens.ts
      boards/replaced-guests.ts < power membership
    < wiring/run-services.ts < boards rebuild update-tasks + < outbound < demo < http routes < wiring *`,
  'packages/runbooks/src': `* engine/record.ts generated messages channel reader form ways-out < shared < effects < engine < resource
    < storage < backup-job < backup-file < replication < cloud-init ha < guest < hardware < settings < template < new-guest
    < disk-import < desired-state < notifications < cluster < network < repair < node < access firewall system
    < lists < revert < save-point
    < guest-update < attachments unprivileged < restore-test < updates < space < storage-retire disks < remedies < rebuild + < export api-docs
    < ad-hoc-batch.ts catalogue.ts offer-titles.ts prepared-change.ts registry.ts upgrade-run.ts describe-run.ts forms.ts index.ts`,
}

const hasFeatureFile = (folder: string): boolean => existsSync(join(import.meta.dirname, '..', folder, 'feature.json'))

/** Why one file may not import another, or null. Both paths are relative to the repository. */
export function layerViolation(importer: string, imported: string, isFeature = hasFeatureFile): string | null {
  const root = Object.keys(layers).find((directory) => [importer, imported].every((file) => file.startsWith(directory)))
  if (root === undefined || /\.test\.ts$|\/testing[/.]/.test(importer)) return null
  const order = (layers[root] ?? '').split('<').map((layer) => layer.trim().split(/\s+/))
  const levelOf = (name: string): number => order.findIndex((layer) => layer.includes(name))
  const locate = (file: string) => {
    const parts = file.slice(root.length + 1).split('/')
    const [top = '', second] = parts
    const isRoute = /^routes(\.ts)?$/.test(second ?? '') && levelOf('routes') >= 0
    const name = isRoute ? 'routes' : levelOf(`${top}/${second}`) >= 0 ? `${top}/${second}` : top
    if (levelOf(name) >= 0) return { name, level: levelOf(name) }
    if (parts.length === 1) return { name, level: levelOf('*') }
    return { name, level: isFeature(`${root}/${top}`) ? levelOf('+') : -1 }
  }
  const [from, to] = [locate(importer), locate(imported)]
  if (from.level < 0) return `Give ${from.name} a feature.json, or add it to the layers in tools/lint-layers.ts.`
  return to.level > from.level ? `${from.name} is below ${to.name}, and may not import from it.` : null
}

type ImportNode = { source: { value?: unknown } | null }
type Context = { filename: string; report(problem: { node: ImportNode; message: string }): void }

const inRepository = (file: string): string => relative(dirname(import.meta.dirname), file).replaceAll(sep, '/')

function create(context: Context): Record<string, (node: ImportNode) => void> {
  function check(node: ImportNode): void {
    const path = node.source?.value
    if (typeof path !== 'string' || !path.startsWith('.')) return
    const message = layerViolation(inRepository(context.filename), inRepository(resolve(context.filename, '..', path)))
    if (message !== null) context.report({ node, message })
  }
  return {
    ImportDeclaration: check,
    ImportExpression: check,
    ExportNamedDeclaration: check,
    ExportAllDeclaration: check,
  }
}

export const layersRule = { create }
