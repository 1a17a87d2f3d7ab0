import { expect, test } from 'vitest'
import { createRunService } from './service.ts'

test.each<[{ plan?: object; forecast?: object; cancelling?: boolean }, string]>([
  [{ plan: { blocked: true } }, 'A check blocks it'],
  [{ plan: { steps: [{ act: { kind: 'pve' } }] }, forecast: {} }, 'no longer match'],
  [{ cancelling: true }, 'parent run was cancelled'],
])('a child run is refused at its start with %j', async ({ plan, forecast, cancelling }, message) => {
  const service = createRunService({
    makePlan: async () => ({ plan: { checks: [], missing: [], ...plan } }),
    executor: { live: () => ({ cancelling }) },
  } as never)
  await expect(service.startChild({} as never, { parent: 1, forecast } as never)).rejects.toThrow(message)
})
