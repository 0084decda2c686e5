import { Component, type ErrorInfo, type ReactNode } from "react";
import { t } from "../messages/messages.js";

interface ErrorBoundaryProps {
  readonly children: ReactNode;
  /** For dialogs: removes the dialog that has failed. */
  readonly onClose?: () => void;
}

/** If one part of the page fails, the others keep working. It is tried again after a click, or after ten seconds. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false };

  static getDerivedStateFromError(): { hasFailed: boolean } {
    return { hasFailed: true };
  }

  override componentDidCatch(error: unknown, { componentStack }: ErrorInfo): void {
    console.error("A part of the screen failed.", error, componentStack);
    setTimeout(() => this.setState({ hasFailed: false }), 10_000);
  }

  override render(): ReactNode {
    if (!this.state.hasFailed) return this.props.children;
    return (
      <div className="notice is-wrong" role="alert">
        <p>{t("page.partFailed")}</p>
        <p className="row-of-buttons">
          <button type="button" className="button" onClick={() => this.setState({ hasFailed: false })}>
            {t("page.showAgain")}
          </button>
          {this.props.onClose && (
            <button type="button" className="button" onClick={this.props.onClose}>
              {t("page.close")}
            </button>
          )}
        </p>
      </div>
    );
  }
}

/** For a part that stands beside a vote or the next step on several pages, and must not take them with it. */
export function withErrorBoundary<Props extends object>(
  Part: (props: Props) => ReactNode,
): (props: Props) => ReactNode {
  return (props) => (
    <ErrorBoundary>
      <Part {...props} />
    </ErrorBoundary>
  );
}
