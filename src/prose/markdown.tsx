/** Marked's tokens as React elements. HTML is not drawn. */
import type { MarkedToken, Token, Tokens } from 'marked';
import { Fragment, type ReactNode } from 'react';
import { exampleKind, expected } from './example-kind.ts';
import { anchorOf } from './manual-address.ts';
import { known, LAB_PATH, linkTarget, type ManualPage, pictureUrl, plainText } from './manual-pages.ts';

interface MarkdownProps {
  readonly page: ManualPage;
  /** Rewrites the address of each link and picture. */
  readonly resolve?: (address: string) => string;
  /** The id by which a browser finds a heading without script. */
  readonly headingId?: (anchor: string) => string;
  /** The button below an example that the lab can open. */
  readonly opener: (text: string, isLink: boolean) => ReactNode;
}

export function Markdown(props: MarkdownProps) {
  const { page, headingId } = props;
  return (
    <article className="markdown" lang="en">
      {page.sections.map(({ id, depth, heading, blocks }) => {
        // The page's own title is the h1.
        const Heading = (['h2', 'h3'] as const)[depth - 1] ?? 'h4';
        return (
          <Fragment key={id}>
            <Heading id={headingId?.(anchorOf(id))} data-heading={anchorOf(id)} tabIndex={-1}>
              {draw(heading, props)}
            </Heading>
            {draw(blocks, props)}
          </Fragment>
        );
      })}
    </article>
  );
}

function draw(tokens: readonly Token[], props: MarkdownProps): ReactNode {
  // biome-ignore lint/suspicious/noArrayIndexKey: a page's tokens never move
  return known(tokens).map((token, index) => <Fragment key={index}>{drawToken(token, props)}</Fragment>);
}

function drawToken(token: MarkedToken, props: MarkdownProps): ReactNode {
  const { page, resolve = String } = props;
  const link = (href: string | undefined, label: ReactNode): ReactNode =>
    href === undefined ? label : <a href={resolve(href)}>{label}</a>;
  switch (token.type) {
    case 'paragraph':
      return <p>{draw(token.tokens, props)}</p>;
    case 'blockquote':
      return <blockquote>{draw(token.tokens, props)}</blockquote>;
    case 'list':
      return token.ordered ? (
        <ol start={token.start || 1}>{draw(token.items, props)}</ol>
      ) : (
        <ul>{draw(token.items, props)}</ul>
      );
    case 'list_item':
      return <li>{draw(token.tokens, props)}</li>;
    case 'table':
      return drawTable(token, props);
    case 'code':
      return drawExample(token, props);
    case 'codespan':
      return link(LAB_PATH.test(token.text) ? token.text : undefined, <code>{token.text}</code>);
    case 'link':
      return link(linkTarget(token.href, page.name), draw(token.tokens, props));
    case 'image':
      return <img src={resolve(pictureUrl(token.href) ?? '')} alt={token.text} />;
    case 'strong':
      return <strong>{draw(token.tokens, props)}</strong>;
    case 'em':
      return <em>{draw(token.tokens, props)}</em>;
    case 'text':
      return token.tokens === undefined ? token.text : draw(token.tokens, props);
    case 'escape':
      return token.text;
    default:
      return null;
  }
}

function drawExample({ lang = '', text }: Tokens.Code, { opener }: MarkdownProps): ReactNode {
  const { language, file } = exampleKind(lang, text);
  const opens = language === 'link' || (language === 'scenario' && expected(text, 'error').length === 0);
  return (
    <figure>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long lines scroll, also by keyboard */}
      <pre tabIndex={0}>
        <code>{text}</code>
      </pre>
      {(opens || file !== undefined) && (
        <figcaption>
          {opens && opener(text, language === 'link')}
          {file}
        </figcaption>
      )}
    </figure>
  );
}

/** On a phone each row is a block, whose cells show `data-column` as their label. */
function drawTable({ header, rows }: Tokens.Table, props: MarkdownProps): ReactNode {
  const columns = header.map((cell) => plainText(cell.tokens));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a wide table scrolls, also by keyboard
    <div className="markdown-table" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {header.map((cell, column) => {
              const Cell = cell.text === '' ? 'td' : 'th';
              return <Cell key={columns[column]}>{draw(cell.tokens, props)}</Cell>;
            })}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.map(({ text }) => text).join()}>
              {row.map((cell, column) => (
                <td key={columns[column]} data-column={columns[column]}>
                  {draw(cell.tokens, props)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
