import type { Identifier } from '@mdn/browser-compat-data'
import { type Block, type CssNode, generate, parse, walk, type WalkContext } from 'css-tree'
import { type Browsers, childrenOf, compatData, featureAt, isMissing } from './compat-data.ts'

const css = (...path: string[]) => featureAt(compatData.css, ...path)

const functionNamed = (name: string): Identifier | undefined =>
  css('types', name) ??
  childrenOf(css('types'))
    .map(([, type]) => featureAt(type, name))
    .find(Boolean)

const unitGroups = [
  [/^cq/, 'container_query_length_units'],
  [/^dv/, 'viewport_percentage_units_dynamic'],
  [/^sv/, 'viewport_percentage_units_small'],
  [/^lv/, 'viewport_percentage_units_large'],
] as const

const declarationsOf = (block: Block | null): string => (block ? generate(block) : '')

/** The features in a style sheet that one of the browsers lacks. Rules inside `@supports` are exempt. */
export function unsupportedInStyles(code: string, browsers: Browsers): string[] {
  const found = new Set<string>()
  const check = (name: string, feature: Identifier | undefined) => {
    if (isMissing(feature, browsers)) found.add(name)
  }
  function checkProperty(name: string, block: Block | null) {
    const rule = declarationsOf(block)
    if (
      isMissing(css('properties', name), browsers, ({ prefix, alternative_name }) =>
        rule.includes(`${alternative_name ?? `${prefix}${name}`}:`),
      )
    )
      found.add(name)
    if (/^(grid-)?(row-|column-)?gap$/.test(name) && !/display:(inline-)?grid/.test(rule))
      check('gap outside a grid', css('properties', 'gap', 'flex_context'))
  }
  walk(parse(code, { parseCustomProperty: true }), function (this: WalkContext, node: CssNode) {
    switch (node.type) {
      case 'Atrule':
        return node.name === 'supports' ? walk.skip : check(`@${node.name}`, css('at-rules', node.name))
      case 'Feature':
        return check(`@media ${node.name}`, css('at-rules', 'media', node.name))
      case 'FeatureRange':
        return check('@media range', css('at-rules', 'media', 'range_syntax'))
      case 'NestingSelector':
        return check('nesting', css('selectors', 'nesting'))
      case 'PseudoClassSelector':
      case 'PseudoElementSelector':
        return node.name.startsWith('-') ? undefined : check(`:${node.name}`, css('selectors', node.name))
      case 'Declaration':
        return node.property.startsWith('-') ? undefined : checkProperty(node.property, this.block)
      case 'Identifier': {
        const property = this.declaration?.property ?? '-'
        if (property.startsWith('-') || isMissing(css('properties', property), browsers)) return undefined
        return check(`${property}: ${node.name}`, css('properties', property, node.name))
      }
      case 'Function':
        return check(`${node.name}()`, functionNamed(node.name))
      case 'Dimension':
        return check(
          node.unit,
          css('types', 'length', unitGroups.find(([units]) => units.test(node.unit))?.[1] ?? node.unit),
        )
      default:
        return undefined
    }
  })
  return [...found]
}
