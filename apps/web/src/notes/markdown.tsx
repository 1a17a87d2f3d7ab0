import { marked } from 'marked'
import { createElement, Fragment, type ReactNode } from 'react'
import { cleanText } from '../ui/index.ts'

/**
 * The elements allowed in notes, which are Markdown plus the HTML that community scripts write. The text is untrusted,
 * so it is parsed in an inert document where nothing is run or fetched. Only these elements are re-created; of all
 * others only the text is kept.
 */
const drawn = new Set(
  (
    'h1 h2 h3 h4 h5 h6 p a b strong i em u s del code pre blockquote ul ol li hr br table thead tbody tr th td sub sup ' +
    'div'
  ).split(' '),
)
const leftOut = new Set(['script', 'style', 'template', 'noscript', 'iframe', 'object', 'svg', 'math', 'title'])
const empty = new Set(['hr', 'br'])
const ofTables = new Set(['table', 'thead', 'tbody', 'tr'])

const sizes: Readonly<Record<string, string>> = {
  h1: 'text-lg font-medium pt-2',
  h2: 'text-base font-medium pt-2',
  h3: 'font-medium pt-1',
  h4: 'font-medium',
  h5: 'font-medium',
  h6: 'font-medium',
  a: 'link',
  code: 'font-mono text-xs bg-sunk px-1',
  pre: 'overflow-x-auto bg-sunk p-2',
  ul: 'list-disc ps-5',
  ol: 'list-decimal ps-5',
  blockquote: 'border-s-3 border-line-2 ps-3',
  hr: 'border-line',
  th: 'border border-line px-2 py-1 text-start font-medium',
  td: 'border border-line px-2 py-1',
  p: 'py-1',
}
/** Headings in notes are demoted, because h1 belongs to the page and h2 to its sections. */
const ranks: Readonly<Record<string, string>> = { h1: 'h3', h2: 'h4', h3: 'h5', h4: 'h6', h5: 'h6' }

/** The nesting limit. Real notes never reach it, but thousands of brackets would. */
const deepest = 40
/** PVE's length limit for notes. */
const maxLetters = 8192

/** Returns a link's URL if it is safe; null for one that would run code, or that is relative. */
export function safeLink(href: string | null): string | null {
  try {
    const { protocol } = new URL(href ?? '')
    return ['http:', 'https:', 'mailto:'].includes(protocol) ? href : null
  } catch {
    return null
  }
}

export function renderNotes(text: string): ReactNode {
  const html = marked.parse(text, { async: false, gfm: true, breaks: true })
  const { body } = new DOMParser().parseFromString(withoutInlineCode(html), 'text/html')
  return childrenOf(body, 0)
}

/** Styles and event handlers are never used, but the browser reports each one that it parses as a violation of the page's policy. */
const withoutInlineCode = (html: string): string =>
  html.replaceAll(/<[a-z][^<>]*>/gi, (tag) => tag.replaceAll(/(?<=[\s/])(?=(style|on[a-z]+)\s*=)/gi, 'data-'))

const childrenOf = (node: Node, depth: number): ReactNode[] =>
  [...node.childNodes].map((child, at) => <Fragment key={at}>{toReact(child, depth + 1)}</Fragment>)

function toReact(node: Node, depth: number): ReactNode {
  if (depth > deepest) return cleanText(node.textContent ?? '', maxLetters).plain
  if (node.nodeType === Node.TEXT_NODE) {
    // React does not allow whitespace between table elements.
    const isBetween = ofTables.has(node.parentNode?.nodeName.toLowerCase() ?? '') && node.textContent?.trim() === ''
    return isBetween ? null : cleanText(node.textContent ?? '', maxLetters).plain
  }
  if (!(node instanceof Element)) return null
  const tag = node.localName
  if (leftOut.has(tag)) return null
  // Loading an image would reveal to its server who reads these notes, and when.
  if (tag === 'img') return cleanText(node.getAttribute('alt') ?? '', 200).plain || null
  if (tag === 'input') return node.hasAttribute('checked') ? '☑ ' : '☐ '
  const inside = childrenOf(node, depth)
  if (!drawn.has(tag)) return inside
  const href = tag === 'a' ? safeLink(node.getAttribute('href')) : null
  if (tag === 'a' && href === null) return inside
  const to = href === null ? {} : { href, title: href, target: '_blank', rel: 'noopener noreferrer nofollow' }
  const name = sizes[tag]
  const props: Record<string, string> = { ...to, ...(name !== undefined && { className: name }) }
  return empty.has(tag) ? createElement(tag, props) : createElement(ranks[tag] ?? tag, props, inside)
}
