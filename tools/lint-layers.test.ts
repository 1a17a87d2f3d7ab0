import { expect, test } from 'vitest'
import { layerViolation } from './lint-layers.ts'

test.each([
  ['http/routes/runs.ts', 'data/store/database.ts', null],
  ['services.ts', 'http/openapi.ts', null],
  ['data/store/database.ts', 'config.ts', null],
  ['data/store/database.test.ts', 'http/openapi.ts', null],
  ['data/store/database.ts', 'pve/readers/connection.ts', 'data is below pve, and may not import from it.'],
  ['pve/readers/connection.ts', 'backups/catalog/catalog.ts', null],
  ['pve/readers/connection.ts', 'backups/history/jobs.ts', 'pve is below backups, and may not import from it.'],
  ['power/routes.ts', 'http/routes/auth.ts', null],
  ['power/ups/service.ts', 'power/routes.ts', 'power is below routes, and may not import from it.'],
  ['http/openapi.ts', 'services.ts', 'http is below services.ts, and may not import from it.'],
  ['invoices/invoice.ts', 'changes/runs/service.ts', null],
  ['changes/runs/service.ts', 'invoices/invoice.ts', 'changes is below invoices, and may not import from it.'],
  [
    'billing/invoice.ts',
    'runtime/log.ts',
    'Give billing a feature.json, or add it to the layers in tools/lint-layers.ts.',
  ],
])('an import in %s of %s gives %s', (importer, imported, violation) => {
  expect(
    layerViolation(`apps/bff/src/${importer}`, `apps/bff/src/${imported}`, (folder) => folder.endsWith('/invoices')),
  ).toBe(violation)
})
