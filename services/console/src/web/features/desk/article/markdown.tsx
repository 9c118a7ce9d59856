/** Renders an article. HTML in it stays text, and only uploaded images are loaded. */
import ReactMarkdown, { type Components, defaultUrlTransform } from 'react-markdown';
import remarkGfm from 'remark-gfm';
import classes from './article.module.css';

const components: Components = {
  // The page's title is its only top-level heading.
  h1: ({ children }) => <h2>{children}</h2>,
  a: ({ href, children }) =>
    href ? (
      <a href={href} target="_blank" rel="noopener noreferrer">
        {children}
      </a>
    ) : (
      children
    ),
  img: ({ src, alt = '' }) => (src ? <img src={src} alt={alt} loading="lazy" /> : alt),
  // A disabled checkbox without a label would only confuse a screen reader.
  input: ({ checked }) => (checked ? '☑' : '☐'),
};

type Props = {
  text: string;
  lang: string;
  /** The URL under which an image's hash is found. Without it, no image is shown. */
  images?: string;
  /** Only for text that ships with Perennial: components that resolve its links and images themselves. */
  trusted?: Components;
};

export const Markdown = ({ text, lang, images, trusted }: Props) => {
  const urlOf = (url: string, attribute: string): string | undefined => {
    const sha256 = /^attachment:([0-9a-f]{64})$/.exec(url)?.[1];
    if (sha256 !== undefined) return images && `${images}/${sha256}`;
    return attribute === 'src' ? undefined : defaultUrlTransform(url);
  };
  return (
    <div className={classes.text} lang={lang} translate="no">
      {/* A single tilde marks a range in Chinese text, as in 3~5. */}
      <ReactMarkdown
        remarkPlugins={[[remarkGfm, { singleTilde: false }]]}
        components={{ ...components, ...trusted }}
        urlTransform={trusted ? defaultUrlTransform : urlOf}
      >
        {text}
      </ReactMarkdown>
    </div>
  );
};
