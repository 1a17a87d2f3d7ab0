import { everyRule } from './lint-every.ts'
import { featureIdsRule } from './lint-feature-ids.ts'
import { featureImportsRule } from './lint-feature-imports.ts'
import { inlineTextRule } from './lint-inline-text.ts'
import { layersRule } from './lint-layers.ts'
import { nodeStateRule } from './lint-node-state.ts'
import { storageStateRule } from './lint-storage-state.ts'
import { uncheckedRule } from './lint-unchecked.ts'

// oxlint-disable-next-line import/no-default-export -- oxlint loads a plugin by its default export
export default {
  meta: { name: 'steward' },
  rules: {
    every: everyRule,
    'inline-text': inlineTextRule,
    'feature-ids': featureIdsRule,
    'feature-imports': featureImportsRule,
    layers: layersRule,
    'node-state': nodeStateRule,
    'storage-state': storageStateRule,
    unchecked: uncheckedRule,
  },
}
